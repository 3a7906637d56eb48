package io.stowage.engine.query;

import io.stowage.engine.state.ClusterTable;

/**
 * A range for the end of a drain or of balance. Before much has moved it goes by slots and by how long copies have taken; from then on by the speed so far. The end is
 * slower than the middle, when few chunks or extent managers are left at work, so the range reaches further up than down.
 */
final class TimeLeft {
    /** One part in so many must have moved before the speed is believed. */
    private static final int TELLING_SHARE = 20;

    private static final int SOONER = 3;
    private static final int LATER = 3;

    private final ClusterTable cluster;
    private long soonestMs;
    private long latestMs;

    TimeLeft(final ClusterTable cluster) {
        this.cluster = cluster;
    }

    /**
     * Finds the range.
     *
     * @param rounds copies that the busiest chunk has yet to make one after the other.
     * @param waitMs that the end may be late in any case.
     */
    void find(final long leftBytes, final long movedBytes, final long runningMs, final long rounds, final long waitMs) {
        final double bySlotsMs = (double) rounds * cluster.repositionMs();
        final boolean isTelling =
                runningMs > 0 && movedBytes > 0 && movedBytes >= (leftBytes + movedBytes) / TELLING_SHARE;
        final double expectedMs = isTelling ? (double) runningMs * leftBytes / movedBytes : bySlotsMs;
        final boolean isKnown = leftBytes > 0 && (isTelling || bySlotsMs > 0);
        soonestMs = isKnown ? (long) (Math.min(expectedMs, bySlotsMs == 0 ? expectedMs : bySlotsMs) / SOONER) : 0;
        latestMs = isKnown ? (long) (Math.max(expectedMs, bySlotsMs) * LATER + cluster.repositionMs() + waitMs) : 0;
    }

    long soonestMs() {
        return soonestMs;
    }

    long latestMs() {
        return latestMs;
    }
}
