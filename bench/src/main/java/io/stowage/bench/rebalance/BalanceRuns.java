package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.BalanceScenario.Pace;
import io.stowage.bench.rebalance.BalanceScenario.Trait;
import io.stowage.bench.rebalance.RebalanceReport.Balance;
import io.stowage.bench.rebalance.Shape.Change;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs the balance scenarios with the engine, and the basic ones also with simple rules for comparison. */
final class BalanceRuns {
    private static final int UNIT_EXTENTS = 500;

    private final boolean isQuick;
    private final long seed;

    /**
     * Prepares the balance scenarios. A quick run uses about twenty chunks and 16 extent managers, and compares only
     * the first scenario with the simple rules.
     */
    BalanceRuns(final boolean isQuick, final long seed) {
        this.isQuick = isQuick;
        this.seed = seed;
    }

    List<Balance> run(final PrintStream progress) {
        final int racks = isQuick ? 6 : 30;
        final int nodes = isQuick ? 3 : 10;
        final int many = isQuick ? 3 : 50;
        final Shape rack = mixed(racks, nodes, Change.RACK_JOINS, nodes);
        final List<BalanceScenario> plain = List.of(
                scenario("a chunk joins each rack", mixed(racks, nodes, Change.NODES_JOIN, racks)),
                scenario("a rack joins", rack),
                scenario("a rack joins four large ones", mixed(4, many, Change.RACK_JOINS, Math.ceilDiv(many, 2))),
                scenario(
                        "equal chunks, skewed by 20 %",
                        new Shape(racks, nodes, 1, 2 * UNIT_EXTENTS, 1, Change.SKEW, 0, false)),
                scenario("three chunks are drained", mixed(racks, nodes, Change.CHUNKS_LEAVE, 3)));
        final List<BalanceScenario> all = new ArrayList<>(plain);
        plain.forEach(
                each -> all.add(scenario(each.name() + "; late, flapping", each.shape(), Trait.LATE, Trait.FLAPPING)));
        all.add(scenario("a rack joins; thin, of unequal fill", rack, Trait.THIN));
        all.add(scenario("a rack joins; a tenth of the managers dead", rack, Trait.DEAD_MANAGERS));
        all.add(scenario("a rack joins; too large to reach the mean", mixed(3, many, Change.RACK_JOINS, 3 * many)));
        all.add(scenario("a rack joins; writes go on", rack, Trait.WRITES));
        all.add(scenario(
                "a rack joins; EC 4+2", new Shape(racks, nodes, 1, UNIT_EXTENTS, 3, Change.RACK_JOINS, nodes, true)));
        final List<Balance> results = new ArrayList<>();
        for (final BalanceScenario each : all) {
            progress.println(each.name());
            results.add(run(each, isQuick ? each.equals(plain.getFirst()) : plain.contains(each)));
        }
        return results;
    }

    private static Shape mixed(final int racks, final int nodes, final Change change, final int count) {
        return new Shape(racks, nodes, 1, UNIT_EXTENTS, 3, change, count, false);
    }

    private BalanceScenario scenario(final String name, final Shape shape, final Trait... traits) {
        return new BalanceScenario(name, shape, isQuick ? 16 : 1_024, Pace.QUICK, Set.of(traits));
    }

    private Balance run(final BalanceScenario scenario, final boolean hasRivals) {
        final Map<String, BalanceOutcome> naive = new LinkedHashMap<>();
        if (hasRivals) {
            for (final SimpleRuleRun.Rule rule : SimpleRuleRun.Rule.values()) {
                naive.put(rule.title, new SimpleRuleRun(scenario, rule, seed).run());
            }
        }
        try (ModelCluster cluster = new ModelCluster(scenario, seed)) {
            final long startMs = cluster.clock.nowMs();
            int periods = 0;
            do {
                cluster.clock.pass(ModelCluster.PERIOD_MS);
            } while (++periods < BalanceOutcome.MAX_PERIODS && !cluster.isAtRest());
            final BalanceOutcome ours = BalanceOutcome.of(
                    cluster.truth,
                    cluster.lowerBoundBytes,
                    Math.ceilDiv(cluster.lastCopyAtMs() - startMs, ModelCluster.PERIOD_MS));
            final long movedBytes = cluster.truth.movedBytes;
            final int idlePeriods = isQuick ? 3 : 100;
            cluster.clock.pass(idlePeriods * ModelCluster.PERIOD_MS);
            return new Balance(scenario.name(), ours, idlePeriods, cluster.truth.movedBytes - movedBytes, naive);
        }
    }
}
