package io.stowage.bench.rebalance;

import java.util.DoubleSummaryStatistics;

/**
 * The results of one balance run.
 *
 * @param moved the bytes moved, divided by the lower bound.
 * @param fullest the highest ratio of a chunk's data to its target. The target is the mean fill, unless the chunk's
 *     rack cannot reach that.
 * @param emptiest the lowest such ratio.
 * @param periods the number of periods until the last move.
 * @param undrainedBytes the bytes left on chunks that should have been drained.
 * @param lessSpread the number of extents with more segments sharing a rack or node than before.
 */
public record BalanceOutcome(
        double moved,
        double fullest,
        double emptiest,
        long periods,
        long movedTwiceBytes,
        long undrainedBytes,
        long lessSpread) {
    /** The maximum number of one-minute planning periods that a balance simulation runs for. */
    static final int MAX_PERIODS = 60;

    static BalanceOutcome of(final GroundTruth truth, final double lowerBoundBytes, final long periods) {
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
