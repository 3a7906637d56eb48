package io.stowage.server.journal;

import java.nio.file.Path;

/**
 * One file of the journal, which Chronicle Queue calls a cycle.
 *
 * @param cycle the file's sequence number, consecutive across all runs.
 * @param path the file's path.
 */
record CycleFile(int cycle, Path path) {}
