package io.stowage.server.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Holds disk blocks that no other process can take. They are allocated beyond the end of an empty file, so nothing is written, and a copy of the
 * directory does not grow. Holds nothing on a file system without {@code fallocate}. One thread at a time.
 */
public final class ReserveFile {
    private final Path file;

    private long heldBytes;

    /**
     * Sets the path of the file that reserves disk space, without allocating any yet. The file may remain from an
     * earlier process.
     */
    public ReserveFile(final Path file) {
        this.file = file;
    }

    /**
     * Preallocates disk blocks until this many bytes are reserved, if the file system supports it. Never shrinks the
     * reserve.
     */
    public void hold(final long bytes) throws IOException {
        if (bytes > heldBytes) {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            BlockAllocation.allocateBeyondEnd(file, bytes);
            heldBytes = bytes;
        }
    }

    /** Frees the reserved disk blocks by deleting the file that holds them. Returns false if it did not exist. */
    public boolean release() throws IOException {
        heldBytes = 0;
        return Files.deleteIfExists(file);
    }
}
