package io.stowage.system.machine;

import io.stowage.faults.LoopFileSystem;
import java.nio.file.Path;

/** A member's ext4 file system. Thread-safe. */
final class Disk {
    private static final long SIZE_BYTES = 4L << 30;
    private static final long NOT_FILLED = -1;
    private static final long REFILL_INTERVAL_MS = 500;

    private final LoopFileSystem fileSystem;
    private long freeBytes = NOT_FILLED;
    private boolean isReadOnly;

    Disk(final Path directory) throws Exception {
        fileSystem = LoopFileSystem.create(directory, "ext4", SIZE_BYTES);
    }

    Path dataDirectory() {
        return fileSystem.root().resolve("data");
    }

    /**
     * Runs a shell script in the disk's root directory with {@code argument} as {@code $1}, and then flushes the disk.
     * A simulated full disk is lifted while the script runs.
     */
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
        if (remainingBytes == 0) {
            // Like a runaway process on the same disk, the filler also takes any space that the member frees.
            Thread.ofPlatform().daemon().name("filler").start(() -> {
                while (keepFull()) {
                    Timeline.sleep(REFILL_INTERVAL_MS);
                }
            });
        }
    }

    void removeFiller() {
        fill(NOT_FILLED);
    }

    /**
     * Aborts the file system, as ext4 does after an I/O error: all writes fail, also to open files, until the next
     * mount.
     */
    synchronized void makeReadOnly() {
        Shell.run("mount -o remount,abort \"$1\" || ! touch \"$1\"", fileSystem.root());
        isReadOnly = true;
    }

    /**
     * Simulates a power cut: discards unflushed writes and mounts the file system again, writable. No process may have
     * files open.
     */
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

    private synchronized boolean keepFull() {
        if (freeBytes == 0 && !isReadOnly) {
            // Asking for too much also takes the blocks that are reserved for root.
            growFiller(SIZE_BYTES);
        }
        return freeBytes == 0;
    }

    private void resizeFiller() {
        if (isReadOnly) {
            return;
        }
        Shell.run("rm -f \"$1/filler\"", fileSystem.root());
        if (freeBytes != NOT_FILLED) {
            growFiller(freeBytes == 0 ? SIZE_BYTES : fileSystem.root().toFile().getUsableSpace() - freeBytes);
        }
    }

    private void growFiller(final long bytes) {
        Shell.run("cd \"$2\"; fallocate -l $1 filler || test -s filler", bytes, fileSystem.root());
    }
}
