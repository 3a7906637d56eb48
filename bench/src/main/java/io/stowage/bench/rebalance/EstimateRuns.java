package io.stowage.bench.rebalance;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.rebalance.BalanceScenario.Pace;
import io.stowage.bench.rebalance.BalanceScenario.Trait;
import io.stowage.bench.rebalance.RebalanceReport.Ranges;
import io.stowage.bench.rebalance.RebalanceReport.Width;
import io.stowage.bench.rebalance.Shape.Change;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.RebalanceReplyDecoder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the engine's time estimates. It polls small random drains and balances as an operator would, then tests
 * whether the actual end was within every estimated range.
 */
final class EstimateRuns {
    private static final long POLL_MS = 5_000;
    private static final long FAR_MS = 600_000;
    private static final long LONGEST_MS = 720 * ModelCluster.PERIOD_MS;
    private static final double FROM_PROGRESS = 0.1;
    private static final List<Change> DRAINS = List.of(Change.CHUNKS_LEAVE, Change.NODES_LEAVE, Change.RACK_LEAVES);
    private static final List<Change> BALANCES = List.of(Change.NODES_JOIN, Change.RACK_JOINS, Change.SKEW);

    /** An estimate of the remaining time, relative to {@code atMs}. */
    private record Shown(long atMs, long soonestMs, long latestMs) {}

    /**
     * The remaining-time estimates shown during one drain or rebalancing.
     *
     * @param endMs when the last copy ended.
     * @param seenMs when polling detected the end, at most one interval after the engine reported it.
     * @param lessSpread the number of extents that ended with more segments sharing a rack or node.
     */
    private record Watched(List<Shown> shown, long endMs, long seenMs, long lessSpread) {
        boolean endedSooner() {
            return shown.stream().anyMatch(each -> endMs < each.atMs + each.soonestMs);
        }

        boolean endedLater() {
            return shown.stream().anyMatch(each -> Math.max(endMs, seenMs - POLL_MS) > each.atMs + each.latestMs);
        }

        /**
         * Returns the median ratio of estimated to actual remaining time, over the estimates made at least
         * {@code leastMs} before completion; empty if there are none.
         *
         * @param end selects an estimate's lower or upper limit.
         */
        DoubleStream median(final ToLongFunction<Shown> end, final long leastMs) {
            final double[] ratios = shown.stream()
                    .filter(each -> endMs - each.atMs >= leastMs)
                    .mapToDouble(each -> (double) end.applyAsLong(each) / (double) (endMs - each.atMs))
                    .toArray();
            return ratios.length == 0 ? DoubleStream.empty() : DoubleStream.of(Numbers.median(ratios));
        }
    }

    private EstimateRuns() {}

    static Ranges run(final boolean isDrain, final boolean changesSpeed, final boolean isQuick, final long seed) {
        final SplittableRandom random = new SplittableRandom(4 * seed + (isDrain ? 2 : 0) + (changesSpeed ? 1 : 0));
        final int runs = isQuick ? 2 : 50;
        final List<Watched> all = new ArrayList<>();
        while (all.size() < runs) {
            final Watched watched = watch(draw(isDrain, changesSpeed, isQuick, random), isDrain, random.nextLong());
            // Skip runs that ended before any estimate was shown.
            if (!watched.shown.isEmpty()) {
                all.add(watched);
            }
        }
        return new Ranges(
                (isDrain ? "drain" : "balance") + (changesSpeed ? "; speed halves or doubles" : ""),
                runs,
                (double) all.stream()
                                .filter(each -> !each.endedSooner() && !each.endedLater())
                                .count()
                        / runs,
                all.stream().filter(Watched::endedSooner).count(),
                all.stream().filter(Watched::endedLater).count(),
                width(all, 0),
                width(all, FAR_MS),
                Numbers.median(all, each -> (double) (each.endMs - ModelCluster.PERIOD_MS) / 60_000),
                all.stream().mapToLong(Watched::lessSpread).sum());
    }

    private static @Nullable Width width(final List<Watched> all, final long leastMs) {
        final double[] soonest = all.stream()
                .flatMapToDouble(each -> each.median(Shown::soonestMs, leastMs))
                .toArray();
        final double[] latest = all.stream()
                .flatMapToDouble(each -> each.median(Shown::latestMs, leastMs))
                .toArray();
        return soonest.length == 0 ? null : new Width(Numbers.median(soonest), Numbers.median(latest));
    }

    private static BalanceScenario draw(
            final boolean isDrain, final boolean changesSpeed, final boolean isQuick, final SplittableRandom random) {
        final Change change = (isDrain ? DRAINS : BALANCES).get(random.nextInt(3));
        final boolean isCoded = random.nextInt(3) == 0;
        final int spareRacks = random.nextInt(change == Change.RACK_LEAVES ? 1 : 0, 5);
        final int nodes = random.nextInt(4, isQuick ? 5 : 7);
        final Shape shape = new Shape(
                (isCoded ? Shape.EC_DATA + Shape.EC_PARITY : Shape.REPLICAS) + spareRacks,
                nodes,
                random.nextInt(1, isQuick ? 2 : 3),
                random.nextInt(80, isQuick ? 100 : 400) / (isCoded ? 2 : 1),
                spareRacks > 1 && random.nextBoolean() ? 3 : 1,
                change,
                change == Change.RACK_JOINS ? nodes : random.nextInt(1, 4),
                isCoded);
        final Pace pace = new Pace(
                random.nextLong(5_000, 40_000),
                random.nextDouble(1.1, 3),
                random.nextDouble(1, 2),
                random.nextBoolean() ? 16 : Integer.MAX_VALUE,
                changesSpeed ? Math.pow(2, random.nextBoolean() ? 1 : -1) : 1);
        final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (random.nextInt(4) == 0) {
            traits.add(Trait.NO_DELTAS);
        }
        if (isDrain && random.nextBoolean()) {
            traits.add(Trait.NO_BALANCE);
        }
        return new BalanceScenario(change.name(), shape, 1 << (2 * random.nextInt(4)), pace, traits);
    }

    private static Watched watch(final BalanceScenario scenario, final boolean isDrain, final long seed) {
        try (ModelCluster cluster = new ModelCluster(scenario, seed)) {
            final List<Shown> shown = new ArrayList<>();
            do {
                cluster.clock.pass(POLL_MS);
                if (cluster.clock.nowMs() > LONGEST_MS) {
                    throw new BenchException("this run does not end: " + scenario + ", seed " + seed);
                }
            } while (isDrain ? pollDrain(cluster, shown) : pollBalance(cluster, shown));
            final long endMs = isDrain ? cluster.lastDrainedAtMs() : cluster.lastCopyAtMs();
            shown.removeIf(each -> each.atMs >= endMs);
            return new Watched(shown, endMs, cluster.clock.nowMs(), cluster.truth.lessSpread());
        }
    }

    /**
     * Adds the drain's remaining-time estimate to {@code shown} if at least a tenth of its bytes have moved. Returns
     * whether bytes are left to move.
     */
    private static boolean pollDrain(final ModelCluster cluster, final List<Shown> shown) {
        final DrainReplyDecoder.RowsDecoder row = cluster.drain();
        if (hasProgress(row.startBytes() - row.leftBytes(), row.leftBytes())) {
            shown.add(new Shown(cluster.clock.nowMs(), row.soonestMs(), row.latestMs()));
        }
        return row.leftBytes() > 0;
    }

    private static boolean pollBalance(final ModelCluster cluster, final List<Shown> shown) {
        final RebalanceReplyDecoder.RowsDecoder row = cluster.balance();
        if (row.state() != BalanceState.EVEN
                && hasProgress(row.movedBytes(), row.toMoveBytes() + row.underWayBytes())) {
            shown.add(new Shown(cluster.clock.nowMs(), row.soonestMs(), row.latestMs()));
        }
        return !cluster.isAtRest();
    }

    private static boolean hasProgress(final long doneBytes, final long leftBytes) {
        return (double) doneBytes >= FROM_PROGRESS * (double) (doneBytes + leftBytes);
    }
}
