package io.stowage.engine.query;

import io.stowage.engine.state.ClusterTable;

/**
 * A range for the end of a drain or of balance. Before much has moved it goes by slots and by how long copies have taken; from then on by the speed so far. The end is
 * slower than the middle, when few chunks or extent managers are left at work, so the range reaches further up than down. {@code stowage bench rebalance} counts how often it
 * holds.
 */
final class TimeLeft {
    /** One part in so many must have moved before the speed is believed. */
    private static final int TELLING_SHARE = 20;

    /** Copies may become twice as fast or slow, and the speed so far may be off by half. */
    private static final double MARGIN = 3;

    /** The last few segments may take one part in so many of the time so far, however little they are. */
    private static final int TAIL_SHARE = 10;

    /** Extent managers report each minute, unless they are told otherwise, and a move may show only then. */
    static final long REPORT_MS = 60_000;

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
        final long copyMs = cluster.repositionMs();
        final double bySlotsMs = (double) rounds * copyMs;
        final boolean isTelling =
                runningMs > 0 && movedBytes > 0 && movedBytes >= (leftBytes + movedBytes) / TELLING_SHARE;
        final double leftPerMoved = isTelling ? (double) leftBytes / movedBytes : 0;
        final double bySpeedMs = isTelling ? runningMs * leftPerMoved : bySlotsMs;
        // What is known lags behind: it may have moved in less time, and more may have moved since.
        final long lagMs = copyMs + REPORT_MS;
        final double shortMs = Math.max(Math.min(bySpeedMs, bySlotsMs), (runningMs - lagMs) * leftPerMoved - lagMs);
        final double longMs = Math.max(bySpeedMs, bySlotsMs);
        final boolean isKnown = leftBytes > 0 && longMs > 0;
        soonestMs = isKnown ? (long) Math.max(0, shortMs / MARGIN - copyMs) : 0;
        latestMs = isKnown ? (long) (longMs * MARGIN + copyMs + waitMs + (double) runningMs / TAIL_SHARE) : 0;
    }

    long soonestMs() {
        return soonestMs;
    }

    long latestMs() {
        return latestMs;
    }
}
