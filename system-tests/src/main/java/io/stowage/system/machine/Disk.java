package io.stowage.system.machine;

import io.stowage.faults.LoopFileSystem;
import java.nio.file.Path;

/** A member's ext4 file system. Thread-safe. */
final class Disk {
    private static final long SIZE_BYTES = 4L << 30;
    private static final long NOT_FILLED = -1;

    private final LoopFileSystem fileSystem;
    private long freeBytes = NOT_FILLED;
    private boolean isReadOnly;

    Disk(final Path directory) throws Exception {
        fileSystem = LoopFileSystem.create(directory, "ext4", SIZE_BYTES);
    }

    Path dataDirectory() {
        return fileSystem.root().resolve("data");
    }

    /** Runs a script in the root directory, even if the disk is full, and makes everything on the disk durable. */
    synchronized void change(final String script, final Path argument) {
        Shell.run("cd \"$2\"; rm -f filler; " + script + "; sync -f .", argument, fileSystem.root());
        resizeFiller();
    }

    synchronized void flush() {
        Shell.run("sync -f \"$1\"", fileSystem.root());
    }

    synchronized void fill(final long remainingBytes) {
        freeBytes = remainingBytes;
        resizeFiller();
    }

    void removeFiller() {
        fill(NOT_FILLED);
    }

    /** Does what ext4 does after an I/O error: all writes fail, also to open files, until the next mount. */
    synchronized void makeReadOnly() {
        Shell.run("mount -o remount,abort \"$1\" || ! touch \"$1\"", fileSystem.root());
        isReadOnly = true;
    }

    /** Discards what was not flushed, and mounts the rest. No process may have files open. */
    synchronized void powerCycle() {
        try {
            fileSystem.cutPower();
            fileSystem.unmount();
            fileSystem.mount();
        } catch (final Throwable failure) {
            throw new IllegalStateException(failure);
        }
        isReadOnly = false;
        resizeFiller();
    }

    private void resizeFiller() {
        if (isReadOnly) {
            return;
        }
        final Path filler = fileSystem.root().resolve("filler");
        Shell.run("rm -f \"$1\"", filler);
        if (freeBytes != NOT_FILLED) {
            // Asking for too much also takes the blocks that are reserved for root.
            final long bytes =
                    freeBytes == 0 ? SIZE_BYTES : fileSystem.root().toFile().getUsableSpace() - freeBytes;
            Shell.run("fallocate -l $1 \"$2\" || test -s \"$2\"", bytes, filler);
        }
    }
}
