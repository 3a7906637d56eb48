package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.RebalanceReport.Balance;
import io.stowage.bench.rebalance.RebalanceReport.Cost;
import io.stowage.bench.rebalance.RebalanceReport.Ranges;
import io.stowage.bench.rebalance.RebalanceReport.Targets;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;

/** Measures planning cost, balance quality, and the accuracy of time estimates. */
public final class RebalanceBenchmark {
    private RebalanceBenchmark() {}

    /** Runs the benchmark. All results except CPU times are deterministic for a seed. */
    public static RebalanceReport run(
            final boolean isQuick, final boolean isCostOnly, final long seed, final PrintStream progress) {
        // Measure this first, before other clusters affect the JIT compiler's profiles.
        progress.println("measuring the planning cost");
        final List<Cost> cost = Stream.of(PlanningCost.State.values())
                .map(state -> PlanningCost.of(isQuick ? 200 : 10_000, state, isQuick ? 2 : 20))
                .toList();
        final RebalanceReport.HashCost hash = PlanningCost.ofHash(isQuick ? 200 : 10_000, isQuick ? 2 : 10);
        if (isCostOnly) {
            return new RebalanceReport(RebalanceReport.Targets.OURS, List.of(), List.of(), cost, hash);
        }
        final List<Balance> balance = new BalanceRuns(isQuick, seed).run(progress);
        progress.println("checking time estimates");
        final List<Ranges> ranges = List.of(
                EstimateRuns.run(true, false, isQuick, seed),
                EstimateRuns.run(true, true, isQuick, seed),
                EstimateRuns.run(false, false, isQuick, seed),
                EstimateRuns.run(false, true, isQuick, seed));
        return new RebalanceReport(Targets.OURS, balance, ranges, cost, hash);
    }
}
