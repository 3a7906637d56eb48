package io.stowage.server.journal;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tracks the free space of the journal's file system. Not thread-safe. */
final class SpaceWatch {
    private final FileStore store;
    private final long minFreeBytes;
    private long freeBytes;

    SpaceWatch(final Path directory, final long minFreeBytes) throws IOException {
        this.store = Files.getFileStore(directory);
        this.minFreeBytes = minFreeBytes;
        refresh();
    }

    /** Measures the free space, which costs a system call and a small allocation. */
    void refresh() throws IOException {
        freeBytes = store.getUsableSpace();
    }

    /** Returns the free space at the last measurement. */
    long freeBytes() {
        return freeBytes;
    }

    boolean hasSpace() {
        return freeBytes >= minFreeBytes;
    }
}
