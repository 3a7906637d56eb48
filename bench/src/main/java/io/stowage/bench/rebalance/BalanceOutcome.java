package io.stowage.bench.rebalance;

import java.util.DoubleSummaryStatistics;

/**
 * How a run of balance ended.
 *
 * @param moved           bytes moved, over the lower bound.
 * @param fullest         what the fullest chunk stores, over its target: the mean, unless its rack cannot reach that.
 * @param emptiest        the same of the emptiest.
 * @param periods         up to the last one in which anything moved.
 * @param undrainedBytes  left on the chunks that were to be drained.
 * @param lessSpread      extents of which more segments share a rack or node than before.
 */
public record BalanceOutcome(
        double moved,
        double fullest,
        double emptiest,
        long periods,
        long movedTwiceBytes,
        long undrainedBytes,
        long lessSpread) {
    /** A run is given up after so many. */
    static final int MOST_PERIODS = 60;

    static BalanceOutcome of(final Truth truth, final double lowerBoundBytes, final long periods) {
        final DoubleSummaryStatistics fills = truth.fills();
        return new BalanceOutcome(
                (double) truth.movedBytes / lowerBoundBytes,
                fills.getMax(),
                fills.getMin(),
                periods,
                truth.movedTwiceBytes,
                truth.undrainedBytes(),
                truth.lessSpread());
    }
}
