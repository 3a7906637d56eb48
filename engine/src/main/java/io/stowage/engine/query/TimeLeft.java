package io.stowage.engine.query;

import io.stowage.engine.state.ClusterTable;

/**
 * Estimates a range for the remaining time of a drain or rebalance. At first it uses the number of concurrent copies
 * and past copy times, and later also the observed rate. The range extends further up than down, because the end is
 * slower, when few chunks or extent managers are still working. {@code stowage bench rebalance} measures how often it
 * is right.
 */
final class TimeLeft {
    /** The observed rate is used once the total divided by this has moved. */
    private static final int MIN_PROGRESS_DIVISOR = 20;

    /** The uncertainty factor: copy speed may double or halve, and the observed rate may be off by half. */
    private static final double MARGIN = 3;

    /** The last few segments may take the elapsed time divided by this, however small they are. */
    private static final int TAIL_DIVISOR = 10;

    /** The default report interval of extent managers. A finished move may not show before the next report. */
    static final long REPORT_MS = 60_000;

    private final ClusterTable cluster;
    private long soonestMs;
    private long latestMs;

    TimeLeft(final ClusterTable cluster) {
        this.cluster = cluster;
    }

    /**
     * Sets {@code soonestMs} and {@code latestMs}, the range of time expected to move {@code leftBytes}, from past copy
     * times and from the {@code movedBytes} moved in {@code runningMs}. Both are 0 if nothing is left or there is no
     * basis for an estimate.
     *
     * @param rounds the successive rounds of copies that the busiest chunk still needs.
     * @param waitMs a fixed delay added to {@code latestMs}.
     */
    void estimate(
            final long leftBytes, final long movedBytes, final long runningMs, final long rounds, final long waitMs) {
        final long copyMs = cluster.repositionMs();
        final double bySlotsMs = (double) rounds * copyMs;
        final boolean hasRate =
                runningMs > 0 && movedBytes > 0 && movedBytes >= (leftBytes + movedBytes) / MIN_PROGRESS_DIVISOR;
        final double leftPerMoved = hasRate ? (double) leftBytes / movedBytes : 0;
        final double bySpeedMs = hasRate ? runningMs * leftPerMoved : bySlotsMs;
        // Reports lag: the data may have moved in less time, and more may have moved since.
        final long lagMs = copyMs + REPORT_MS;
        final double shortMs = Math.max(Math.min(bySpeedMs, bySlotsMs), (runningMs - lagMs) * leftPerMoved - lagMs);
        final double longMs = Math.max(bySpeedMs, bySlotsMs);
        final boolean isKnown = leftBytes > 0 && longMs > 0;
        soonestMs = isKnown ? (long) Math.max(0, shortMs / MARGIN - copyMs) : 0;
        latestMs = isKnown ? (long) (longMs * MARGIN + copyMs + waitMs + (double) runningMs / TAIL_DIVISOR) : 0;
    }

    /** Extends the range to cover these successive rounds of copies, which only some extent managers need. */
    void allowFor(final long rounds) {
        latestMs = Math.max(latestMs, (long) (MARGIN * rounds * cluster.repositionMs()));
    }

    long soonestMs() {
        return soonestMs;
    }

    long latestMs() {
        return latestMs;
    }
}
