package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.Extent.Segment;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A model of threshold-based balancing, as in HDFS and Ozone. Copies take no time and have no concurrency limit. An
 * extent's segments stay in different racks.
 */
final class ThresholdRun {
    static final String TITLE = "threshold of 10 points";

    private static final double EVEN_WITHIN = 0.01;
    private static final double THRESHOLD = 0.1;

    private final GroundTruth truth;
    private final int managers;
    private final SplittableRandom random;
    private final double[] targets;

    ThresholdRun(final BalanceScenario scenario, final long seed) {
        truth = new GroundTruth(scenario, seed);
        managers = scenario.extentManagers();
        random = new SplittableRandom(seed);
        targets = truth.targets();
    }

    BalanceOutcome run() {
        final double lowerBoundBytes = truth.lowerBoundBytes();
        int lastWithMoves = 0;
        for (int period = 1; period <= BalanceOutcome.MAX_PERIODS && !isEven(); period++) {
            final long before = truth.movedBytes;
            threshold();
            lastWithMoves = truth.movedBytes > before ? period : lastWithMoves;
        }
        return BalanceOutcome.of(truth, lowerBoundBytes, lastWithMoves);
    }

    private boolean isEven() {
        return truth.undrainedBytes() == 0
                && truth.fills().getMax() <= 1 + EVEN_WITHIN
                && truth.fills().getMin() >= 1 - EVEN_WITHIN;
    }

    /**
     * Moves segments off the fullest chunk, draining chunks first, while a drain is unfinished or any other chunk's
     * utilisation is over 10 percentage points from the mean. Stops early if none of that chunk's segments can move.
     */
    private void threshold() {

        final double mean = (double) truth.chunks.stream()
                        .mapToLong(each -> each.storedBytes)
                        .sum()
                / (double) truth.staying().mapToLong(each -> each.capacityBytes).sum();
        boolean hasMoved = true;
        while (hasMoved
                && truth.chunks.stream()
                        .anyMatch(each ->
                                each.isDraining ? each.segments > 0 : Math.abs(each.fill() - mean) > THRESHOLD)) {
            final BalancedChunk fullest = Collections.max(
                    truth.chunks,
                    Comparator.comparingDouble(each -> each.isDraining ? 2.0 * each.segments : each.fill()));
            final int first = random.nextInt(managers);
            hasMoved = false;
            for (int i = 0; i < managers && !hasMoved; i++) {
                hasMoved = moveOne((first + i) % managers, fullest);
            }
        }
    }

    /**
     * Moves one segment of extent manager {@code owner} from {@code source} to the emptiest eligible chunk. Returns
     * false if none can move.
     */
    private boolean moveOne(final int owner, final BalancedChunk source) {
        final List<Segment> held = truth.held(owner, source);
        final int first = held.isEmpty() ? 0 : random.nextInt(held.size());
        for (int i = 0; i < held.size(); i++) {
            final Segment segment = held.get((first + i) % held.size());
            final BalancedChunk destination = emptiestFor(segment);
            if (destination != null) {
                truth.move(segment, destination);
                return true;
            }
        }
        return false;
    }

    private @Nullable BalancedChunk emptiestFor(final Segment segment) {
        BalancedChunk best = null;
        double lowest = segment.chunk.isDraining ? Double.MAX_VALUE : 1;
        for (final BalancedChunk chunk : truth.chunks) {
            final double fill = (double) chunk.storedBytes / targets[chunk.index];
            if (!chunk.isDraining && fill < lowest && !hasSiblingIn(segment, chunk.rack)) {
                best = chunk;
                lowest = fill;
            }
        }
        return best;
    }

    private static boolean hasSiblingIn(final Segment segment, final int rack) {
        for (final Segment each : segment.extent.segments) {
            if (each != segment && each.chunk.rack == rack) {
                return true;
            }
        }
        return false;
    }
}
