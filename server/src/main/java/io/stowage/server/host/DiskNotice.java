package io.stowage.server.host;

import io.stowage.engine.Engine;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Tells operators whether the disk of a host is full, by way of the engine's troubles. Belongs to the engine's thread; allocates nothing. */
public final class DiskNotice {
    /** In place of a member's number. */
    public static final int ALONE = -1;

    private final Engine engine;
    private final int member;
    private final byte[] directory;
    private final long neededBytes;

    public DiskNotice(final Engine engine, final int member, final Path directory, final long neededBytes) {
        this.engine = engine;
        this.member = member;
        this.directory = directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.US_ASCII);
        this.neededBytes = neededBytes;
    }

    /** To be told after each look: other troubles may push this one out. */
    public void tell(final boolean hasSpace, final long freeBytes) {
        if (hasSpace) {
            engine.settleFullDisk(member);
        } else {
            engine.noteFullDisk(member, directory, neededBytes, freeBytes);
        }
    }
}
