package io.stowage.probe;

import java.nio.file.Path;
import java.util.List;

/**
 * The result of a read latency probe. If the probe ended early, it covers the reads until then.
 *
 * @param directory the directory of the temporary file
 * @param mode whether reads were direct or went through the page cache
 * @param ending the reason why the probe ended
 * @param queueDepth the number of reads in flight at a time
 * @param blockBytes the length of each read
 * @param fileBytes the length of the temporary file
 * @param elapsedNs the time from the first read to the last
 * @param p999Ns the 99.9th percentile of the latency
 * @param histogram the read counts by ascending latency, without empty buckets
 */
public record LatencyReport(
        Path directory,
        ReadMode mode,
        Ending ending,
        int queueDepth,
        int blockBytes,
        long fileBytes,
        long readCount,
        long elapsedNs,
        long minNs,
        long meanNs,
        long p50Ns,
        long p90Ns,
        long p99Ns,
        long p999Ns,
        long maxNs,
        List<Bucket> histogram) {
    /** Why a probe ended. */
    public enum Ending {
        /** All requested reads were made. */
        COUNT,
        /** The time limit was reached. */
        TIME,
        /** The caller cancelled the probe. */
        CANCELLED
    }

    /**
     * One bucket of the latency histogram.
     *
     * @param upToNs the inclusive upper bound, one less than a power of two
     */
    public record Bucket(long upToNs, long readCount) {}
}
