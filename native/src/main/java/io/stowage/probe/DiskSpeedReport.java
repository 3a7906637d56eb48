package io.stowage.probe;

import java.nio.file.Path;
import java.util.List;

/**
 * The measured read and write performance of a disk.
 *
 * @param engine {@link #IO_URING}, or {@link #PREAD} with one thread for each queue slot
 * @param whyNotIoUring the reason why io_uring was unavailable; empty if it was used
 * @param fileBytes the length of the file that was written within the time limit
 */
public record DiskSpeedReport(
        Path directory, ReadMode mode, String engine, String whyNotIoUring, long fileBytes, List<Result> results) {
    /** The preferred I/O engine. */
    public static final String IO_URING = "io_uring";
    /** The fallback I/O engine: {@code pread} and {@code pwrite}. */
    public static final String PREAD = "pread";

    /**
     * The result of one workload.
     *
     * @param elapsedNs the time from the first request to the last completion; for writes, including the final flush
     * @param p50Ns the median request latency, excluding the flush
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
