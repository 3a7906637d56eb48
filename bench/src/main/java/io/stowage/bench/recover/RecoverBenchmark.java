package io.stowage.bench.recover;

import io.stowage.bench.recover.RecoverReport.Result;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Compares the rebuild times of Stowage and models of other systems on the same losses. */
public final class RecoverBenchmark {
    static final String OURS = "stowage";
    private static final long LOSS_SEED = 7;
    private static final int MANY_MANAGERS = 1_024;

    private RecoverBenchmark() {}

    /**
     * Simulates the rebuild for every chunk-loss scenario.
     *
     * @param isQuick whether to scale them down for a smoke test.
     * @param seeds the number of runs that are averaged per scenario.
     */
    public static RecoverReport run(
            final boolean isQuick, final int seeds, final int extentManagers, final PrintStream progress) {
        final List<Result> results = new ArrayList<>();
        for (final Scenario each : Scenario.ALL) {
            progress.println(each.name() + ": " + each.description());
            results.add(run(isQuick ? each.scaledDown() : each, isQuick, seeds, extentManagers));
        }
        return new RecoverReport(extentManagers, results);
    }

    /**
     * Simulates only the rebuild of a lost rack, averaged over {@code seeds} runs, without the extra measurement with
     * 1,024 extent managers.
     */
    public static Result lostRack(final boolean isQuick, final int seeds, final int extentManagers) {
        final Scenario first = Scenario.ALL.getFirst();
        return run(isQuick ? first.scaledDown() : first, true, seeds, extentManagers);
    }

    private static Result run(
            final Scenario scenario, final boolean isQuick, final int seeds, final int extentManagers) {
        final Loss loss = Loss.of(scenario, LOSS_SEED);
        final double bound = LowerBound.of(loss);
        final Map<String, Double> time = new LinkedHashMap<>();
        final Map<String, Double> atRisk = new LinkedHashMap<>();
        final Outcome ours = mean(seeds, seed -> StowageRun.of(loss, extentManagers, seed));
        time.put(OURS, ours.time() / bound);
        atRisk.put(OURS, ours.atRiskTime());
        // The other systems' erasure-coded rebuilds are not modelled.
        for (final PeerRule rule : scenario.data() == 0 ? PeerRule.values() : new PeerRule[0]) {
            final Outcome theirs = mean(seeds, seed -> PeerRun.of(loss, rule, seed));
            final String name = rule.name().toLowerCase(Locale.ROOT);
            time.put(name, theirs.time() / bound);
            atRisk.put(name, theirs.atRiskTime());
        }
        final boolean hasMany = !isQuick && scenario.isForManyManagers();
        return new Result(
                scenario.name(),
                scenario.description(),
                loss.extents().size(),
                bound,
                time,
                atRisk,
                scenario.target(),
                mean(seeds, seed -> StowageRun.of(loss, 1, seed)).time() / bound,
                hasMany
                        ? mean(seeds, seed -> StowageRun.of(loss, MANY_MANAGERS, seed))
                                        .time()
                                / bound
                        : null,
                ours.mostSlots(),
                scenario.slots());
    }

    private static Outcome mean(final int seeds, final LongFunction<Outcome> run) {
        final List<Outcome> outcomes = LongStream.range(0, seeds).mapToObj(run).toList();
        return new Outcome(
                outcomes.stream().mapToDouble(Outcome::time).average().orElseThrow(),
                outcomes.stream().mapToDouble(Outcome::atRiskTime).average().orElseThrow(),
                outcomes.stream().mapToInt(Outcome::mostSlots).max().orElseThrow());
    }
}
