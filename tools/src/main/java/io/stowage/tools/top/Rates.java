package io.stowage.tools.top;

import io.stowage.client.blocking.ClusterStatus;

/**
 * What a cluster does in a second.
 *
 * @param commands  that it decides.
 * @param logBytes  that its log grows by.
 * @param allocated bytes of both tiers that are allocated; negative: given back.
 */
public record Rates(long commands, long logBytes, long allocated) {
    private static final long MS_PER_SECOND = 1_000;

    /** By the clock of the cluster; nothing where it has not moved. */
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
