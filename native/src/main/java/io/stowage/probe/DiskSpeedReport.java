package io.stowage.probe;

import java.nio.file.Path;
import java.util.List;

/**
 * How fast a disk reads and writes.
 *
 * @param engine {@link #IO_URING}, or {@link #PREAD} with a thread for each place in the queue
 * @param whyNotIoUring the kernel's refusal; empty if io_uring was used
 * @param fileBytes how long the file got in its time
 */
public record DiskSpeedReport(
        Path directory, ReadMode mode, String engine, String whyNotIoUring, long fileBytes, List<Result> results) {
    /** The engine where the kernel allows it. */
    public static final String IO_URING = "io_uring";
    /** The engine elsewhere: {@code pread} and {@code pwrite}. */
    public static final String PREAD = "pread";

    /**
     * The result of one workload.
     *
     * @param elapsedNs from the first request to the last completion; for writes, to the end of the flush behind them
     * @param p50Ns half of the requests took no longer; without the flush
     */
    public record Result(
            Workload workload,
            int blockBytes,
            int queueDepth,
            long requestCount,
            long elapsedNs,
            long requestsPerSecond,
            long bytesPerSecond,
            long p50Ns,
            long p99Ns,
            long maxNs) {}
}
