package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.Extent.Segment;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Balances by a simple rule, for comparison. Copies take no time and have no concurrency limit. An extent's segments
 * stay in different racks.
 */
final class SimpleRuleRun {
    /** The rules. Their titles are keys in the JSON report. */
    enum Rule {
        EVEN_SPLIT("even split among extent managers"),
        ROUNDED_DOWN("shares by holdings, rounded down"),
        /** As in HDFS and Ozone. */
        THRESHOLD("threshold of 10 points"),
        UNCOORDINATED("64 extent managers, each alone");

        final String title;

        Rule(final String title) {
            this.title = title;
        }
    }

    private static final int UNCOORDINATED_MANAGERS = 64;

    /** An uncoordinated manager makes one move per period for this many chunks. */
    private static final int CHUNKS_PER_MOVE = 15;

    private static final double EVEN_WITHIN = 0.01;
    private static final double THRESHOLD = 0.1;

    private final Rule rule;
    private final GroundTruth truth;
    private final int managers;
    private final SplittableRandom random;
    private final double[] targets;

    SimpleRuleRun(final BalanceScenario scenario, final Rule rule, final long seed) {
        this.rule = rule;
        managers = rule == Rule.UNCOORDINATED ? UNCOORDINATED_MANAGERS : scenario.extentManagers();
        truth = new GroundTruth(
                new BalanceScenario(scenario.name(), scenario.shape(), managers, scenario.pace(), scenario.traits()),
                seed);
        random = new SplittableRandom(seed);
        targets = truth.targets();
    }

    BalanceOutcome run() {
        final double lowerBoundBytes = truth.lowerBoundBytes();
        int lastWithMoves = 0;
        for (int period = 1; period <= BalanceOutcome.MAX_PERIODS && !isEven(); period++) {
            final long before = truth.movedBytes;
            final long[] loads =
                    truth.chunks.stream().mapToLong(each -> each.storedBytes).toArray();
            switch (rule) {
                case EVEN_SPLIT, ROUNDED_DOWN -> split(loads);
                case THRESHOLD -> threshold(loads);
                case UNCOORDINATED -> uncoordinated(loads);
            }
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
    private void threshold(final long[] loads) {
        final double mean = (double) Arrays.stream(loads).sum()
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
                hasMoved = moveOne((first + i) % managers, fullest, loads);
            }
        }
    }

    /** Divides each chunk's excess over its target among the extent managers. */
    private void split(final long[] loads) {
        for (final BalancedChunk chunk : truth.chunks) {
            final long excess = (long) (((double) chunk.storedBytes - targets[chunk.index]) / Shape.EXTENT_BYTES);
            final int held = chunk.segments;
            final int first = random.nextInt(managers);
            for (int i = 0; i < managers && excess > 0; i++) {
                final int owner = (first + i) % managers;
                long share = rule == Rule.EVEN_SPLIT
                        ? Math.ceilDiv(excess - i, managers)
                        : excess * truth.held(owner, chunk).size() / held;
                while (share > 0 && moveOne(owner, chunk, loads)) {
                    share--;
                }
            }
        }
    }

    /** Each extent manager knows only the loads at the start of the period, and its own moves. */
    private void uncoordinated(final long[] initialLoads) {
        final List<BalancedChunk> fullestFirst = truth.chunks.stream()
                .sorted(Comparator.comparingDouble(each -> each.isDraining ? -2 : -each.fill()))
                .toList();
        for (int owner = 0; owner < managers; owner++) {
            final long[] loads = initialLoads.clone();
            int left = loads.length / CHUNKS_PER_MOVE;
            for (final BalancedChunk chunk : fullestFirst) {
                while (left > 0
                        && (double) loads[chunk.index] > targets[chunk.index] * (1 + EVEN_WITHIN)
                        && moveOne(owner, chunk, loads)) {
                    left--;
                }
            }
        }
    }

    /**
     * Moves one segment of extent manager {@code owner} from {@code source} to the emptiest eligible chunk. Returns
     * false if none can move. Uses and updates {@code loads}, the mover's view of the bytes on each chunk.
     */
    private boolean moveOne(final int owner, final BalancedChunk source, final long[] loads) {
        final List<Segment> held = truth.held(owner, source);
        final int first = held.isEmpty() ? 0 : random.nextInt(held.size());
        for (int i = 0; i < held.size(); i++) {
            final Segment segment = held.get((first + i) % held.size());
            final BalancedChunk destination = emptiestFor(segment, loads);
            if (destination != null) {
                loads[source.index] -= segment.extent.storedBytes;
                loads[destination.index] += segment.extent.storedBytes;
                truth.move(segment, destination);
                return true;
            }
        }
        return false;
    }

    private @Nullable BalancedChunk emptiestFor(final Segment segment, final long[] loads) {
        BalancedChunk best = null;
        double lowest = segment.chunk.isDraining ? Double.MAX_VALUE : 1;
        for (final BalancedChunk chunk : truth.chunks) {
            final double fill = (double) loads[chunk.index] / targets[chunk.index];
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
