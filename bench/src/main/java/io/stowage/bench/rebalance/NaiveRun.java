package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.Extent.Segment;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Balances by a simpler rule, written out small. Copies take no time and need no slots, and every rule keeps the segments of an extent in different racks. */
final class NaiveRun {
    private static final double EVEN_WITHIN = 0.01;
    private static final double THRESHOLD = 0.1;
    private static final int LONE_MANAGERS = 64;

    /** One that is alone makes a move a period for so many chunks: 20 moves among 300. */
    private static final int CHUNKS_PER_LONE_MOVE = 15;

    /** The rules. */
    enum Rule {
        EVEN_SPLIT("even split among extent managers"),
        ROUNDED_DOWN("shares by holdings, rounded down"),
        THRESHOLD("threshold of 10 points"),
        EACH_ALONE("64 extent managers, each alone");

        final String title;

        Rule(final String title) {
            this.title = title;
        }
    }

    private final Truth truth;
    private final int managers;
    private final SplittableRandom random;
    private final double[] targets;

    private NaiveRun(final BalanceScenario scenario, final long seed) {
        truth = new Truth(scenario, seed);
        managers = scenario.extentManagers();
        random = new SplittableRandom(seed);
        targets = truth.targets();
    }

    static BalanceOutcome of(final BalanceScenario scenario, final Rule rule, final long seed) {
        final int managers = rule == Rule.EACH_ALONE ? LONE_MANAGERS : scenario.extentManagers();
        return new NaiveRun(
                        new BalanceScenario(
                                scenario.name(), scenario.shape(), managers, scenario.pace(), scenario.traits()),
                        seed)
                .run(rule);
    }

    private BalanceOutcome run(final Rule rule) {
        final double lowerBoundBytes = truth.lowerBoundBytes();
        int lastWithMoves = 0;
        for (int period = 1; period <= BalanceOutcome.MOST_PERIODS && !isEven(); period++) {
            final long before = truth.movedBytes;
            switch (rule) {
                case EVEN_SPLIT, ROUNDED_DOWN -> split(rule);
                case THRESHOLD -> threshold();
                case EACH_ALONE -> eachAlone();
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

    /** One planner with the right targets, which shares out what should leave a chunk in another way. */
    private void split(final Rule rule) {
        final long[] loads = loads();
        for (final BalancedChunk chunk : truth.chunks) {
            final long out = (long) (((double) chunk.storedBytes - targets[chunk.index]) / Shape.EXTENT_BYTES);
            final int held = chunk.segments;
            final int first = random.nextInt(managers);
            for (int i = 0; i < managers && out > 0; i++) {
                final int owner = (first + i) % managers;
                long share = rule == Rule.EVEN_SPLIT
                        ? Math.ceilDiv(out - i, managers)
                        : out * truth.held(owner, chunk).size() / held;
                while (share > 0 && moveOne(owner, chunk, loads)) {
                    share--;
                }
            }
        }
    }

    /** From the fullest to the emptiest, as long as any chunk is further than the threshold from the mean. */
    private void threshold() {
        final long[] loads = loads();
        final double mean = (double) Arrays.stream(loads).sum()
                / (double) truth.staying().mapToLong(each -> each.capacityBytes).sum();
        boolean hasMoved = true;
        while (hasMoved
                && truth.chunks.stream()
                        .anyMatch(each -> each.leaves ? each.segments > 0 : Math.abs(each.fill() - mean) > THRESHOLD)) {
            final BalancedChunk fullest = Collections.max(
                    truth.chunks, Comparator.comparingDouble(each -> each.leaves ? 2.0 * each.segments : each.fill()));
            final int first = random.nextInt(managers);
            hasMoved = false;
            for (int i = 0; i < managers && !hasMoved; i++) {
                hasMoved = moveOne((first + i) % managers, fullest, loads);
            }
        }
    }

    /** Each knows the loads as the period began, and its own moves. */
    private void eachAlone() {
        final long[] known = loads();
        final List<BalancedChunk> fullestFirst = truth.chunks.stream()
                .sorted(Comparator.comparingDouble(each -> each.leaves ? -2 : -each.fill()))
                .toList();
        for (int owner = 0; owner < managers; owner++) {
            final long[] loads = known.clone();
            int left = known.length / CHUNKS_PER_LONE_MOVE;
            for (final BalancedChunk chunk : fullestFirst) {
                while (left > 0
                        && (double) loads[chunk.index] > targets[chunk.index] * (1 + EVEN_WITHIN)
                        && moveOne(owner, chunk, loads)) {
                    left--;
                }
            }
        }
    }

    private long[] loads() {
        return truth.chunks.stream().mapToLong(each -> each.storedBytes).toArray();
    }

    /** Moves a segment to the emptiest chunk below its target, by the loads that the mover believes. */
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
        double lowest = segment.chunk.leaves ? Double.MAX_VALUE : 1;
        for (final BalancedChunk chunk : truth.chunks) {
            final double fill = (double) loads[chunk.index] / targets[chunk.index];
            if (!chunk.leaves && fill < lowest && !hasSiblingIn(segment, chunk.rack)) {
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
