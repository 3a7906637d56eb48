package io.stowage.probe;

import io.stowage.probe.linux.Fallocate;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.OpenFlags;
import java.nio.file.Path;

/** Preallocates disk blocks for a file, so that later writes cannot run out of space. Calls have no timeout. */
public final class Preallocation {
    private Preallocation() {}

    /**
     * Allocates blocks for the first {@code lengthBytes} of a file, extending it if necessary. Existing data is kept,
     * and new ranges read as zero.
     *
     * @param file an existing, writable regular file
     * @param lengthBytes more than 0
     * @return {@code lengthBytes}, or the reason for failure, in which case the existing data is unchanged
     */
    public static Reading<Long> extend(final Path file, final long lengthBytes) {
        if (lengthBytes <= 0) {
            return Reading.unavailable("cannot allocate " + lengthBytes + " bytes; ask for at least 1");
        }
        return ReadingSource.readingOf(() -> {
            try (OpenFile open = OpenFile.open(file, OpenFlags.READ_WRITE | OpenFlags.NON_BLOCKING)) {
                Fallocate.allocate(open, lengthBytes);
                return lengthBytes;
            }
        });
    }
}
