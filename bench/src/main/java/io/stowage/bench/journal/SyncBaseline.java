package io.stowage.bench.journal;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Measures a disk's rate of small writes with fdatasync, which limits the throughput of a client that waits for each
 * reply.
 */
public final class SyncBaseline {
    private static final int RECORD_BYTES = 128;
    private static final long FILE_BYTES = 16 << 20;

    private SyncBaseline() {}

    /**
     * Repeats a small write and an fdatasync for {@code sliceNs}, and returns the syncs per second.
     *
     * @param file a file to create and then delete.
     */
    public static double perSecond(final Path file, final long sliceNs) {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[RECORD_BYTES]);
        try (ForcedFile forced = new ForcedFile(file, FILE_BYTES)) {
            final long startNs = System.nanoTime();
            long syncs = 0;
            long elapsedNs;
            do {
                forced.append(record, RECORD_BYTES);
                forced.endBatch();
                syncs++;
                elapsedNs = System.nanoTime() - startNs;
            } while (elapsedNs < sliceNs);
            return syncs * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
        } finally {
            IoUtil.delete(file.toFile(), true);
        }
    }
}
