package io.stowage.tools.top;

import io.stowage.client.blocking.ClusterStatus;

/**
 * A cluster's activity per second.
 *
 * @param commands the commands processed.
 * @param logBytes the growth of the log.
 * @param allocated the net bytes allocated in both tiers; negative if more was released.
 */
public record Rates(long commands, long logBytes, long allocated) {
    private static final long MS_PER_SECOND = 1_000;

    /** Computes the rates between two samples, using the cluster's clock. They are zero if it has not advanced. */
    public static Rates between(final ClusterStatus earlier, final ClusterStatus later) {
        final long ms = later.timeMs() - earlier.timeMs();
        return ms <= 0
                ? new Rates(0, 0, 0)
                : new Rates(
                        (later.commands() - earlier.commands()) * MS_PER_SECOND / ms,
                        (later.position() - earlier.position()) * MS_PER_SECOND / ms,
                        (long) ((allocated(later) - allocated(earlier)) * (double) MS_PER_SECOND / ms));
    }

    private static long allocated(final ClusterStatus status) {
        return status.capacityAllocated() + status.performanceAllocated();
    }
}
