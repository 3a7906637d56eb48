package io.stowage.server.host;

import io.stowage.engine.Engine;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reports a full disk to operators through the engine's list of faults. Confined to the engine thread; does not
 * allocate.
 */
public final class FullDiskReporter {
    /** The member ID used for a standalone server. */
    public static final int STANDALONE = -1;

    private final Engine engine;
    private final int member;
    private final byte[] directory;
    private final long neededBytes;

    public FullDiskReporter(final Engine engine, final int member, final Path directory, final long neededBytes) {
        this.engine = engine;
        this.member = member;
        this.directory = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.US_ASCII);
        this.neededBytes = neededBytes;
    }

    /** Sets or clears the full-disk fault. Call after every space check, because other faults may evict this one. */
    public void report(final boolean hasSpace, final long freeBytes) {
        if (hasSpace) {
            engine.settleFullDisk(member);
        } else {
            engine.noteFullDisk(member, directory, neededBytes, freeBytes);
        }
    }
}
