package io.stowage.bench.cluster;

import java.util.stream.LongStream;

/**
 * The distribution of the downtime after a leader change, until the next reply.
 *
 * @param of the system's name.
 * @param electionTimeoutNs the time without a leader heartbeat after which an election starts.
 */
public record Outage(String of, int kills, long minNs, long p50Ns, long p90Ns, long maxNs, long electionTimeoutNs) {
    static Outage of(final String system, final long[] timesNs, final long electionTimeoutNs) {
        final long[] sortedNs = LongStream.of(timesNs).sorted().toArray();
        return new Outage(
                system,
                sortedNs.length,
                sortedNs[0],
                percentile(sortedNs, 50),
                percentile(sortedNs, 90),
                sortedNs[sortedNs.length - 1],
                electionTimeoutNs);
    }

    /** Returns the median downtime divided by the election timeout. */
    double medianShare() {
        return p50Ns / (double) electionTimeoutNs;
    }

    /** Returns a percentile by the nearest-rank method. */
    private static long percentile(final long[] sorted, final int percent) {
        return sorted[Math.max(0, (sorted.length * percent + 99) / 100 - 1)];
    }
}
