package io.stowage.server.snapshot;

import java.nio.file.Path;

/**
 * A complete snapshot file.
 *
 * @param path the file's path.
 * @param position the log position of the last entry that it includes.
 * @param bytes the file's length.
 */
public record SnapshotFile(Path path, long position, long bytes) {}
