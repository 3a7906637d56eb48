package io.stowage.bench.recover;

import io.stowage.bench.recover.RecoverReport.Cap;
import io.stowage.bench.recover.RecoverReport.Result;
import io.stowage.bench.recover.RecoverReport.Run;
import io.stowage.codecs.Provision;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Compares the rebuild times of Stowage and models of other systems on the same losses. */
public final class RecoverBenchmark {
    static final String OURS = "stowage";

    private static final long LOSS_SEED = 7;
    private static final double TARGET = 1.2;

    /** The server admits 1,024 extent managers, and one of them holds the extents that need no rebuild. */
    private static final int MANY_KEEPERS = 1_023;

    private static final Set<String> WITH_MANY_KEEPERS = Set.of("A");

    /** The scenarios that also run with other settings than the tutorial's. */
    private static final Set<String> VARIED = Set.of("A", "F");

    /** The scenarios that also run with a cap, which is well below what their disks and links can carry. */
    private static final Map<String, Long> CAPS = Map.of("E", 50_000_000L, "F", 500_000_000L);

    private final Loss loss;
    private final int seeds;
    private final double boundSeconds;
    private final List<Run> runs = new ArrayList<>();

    private RecoverBenchmark(final Scenario scenario, final int seeds) {
        this.seeds = seeds;
        loss = Loss.of(scenario, LOSS_SEED);
        boundSeconds = LowerBound.seconds(loss, scenario.hardware().linkBytesPerSecond());
    }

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
            results.add(new RecoverBenchmark(isQuick ? each.scaledDown() : each, seeds).all(isQuick, extentManagers));
        }
        progress.println("users during the loss of " + Scenario.WITH_USERS.description());
        final Loss loss = Loss.of(isQuick ? Scenario.WITH_USERS.scaledDown() : Scenario.WITH_USERS, LOSS_SEED);
        return new RecoverReport(extentManagers, results, StowageRun.withUsers(loss, 0));
    }

    /** Returns each system's time to rebuild a lost rack, divided by the bound and averaged over {@code seeds} runs. */
    public static Map<String, Double> lostRack(final boolean isQuick, final int seeds) {
        final Scenario first = Scenario.ALL.getFirst();
        final RecoverBenchmark benchmark = new RecoverBenchmark(isQuick ? first.scaledDown() : first, seeds);
        return benchmark.relativeTimes(benchmark.systems());
    }

    private Result all(final boolean isQuick, final int keepers) {
        final Scenario scenario = loss.scenario();
        final Map<String, Outcome> systems = systems();
        final Map<String, Double> atRisk = new LinkedHashMap<>();
        systems.forEach((name, outcome) -> atRisk.put(name, outcome.atRiskSeconds()));
        final double withSeveral = stowage(Setup.ownAdaptive(keepers)).seconds() / boundSeconds;
        final Double withMany = WITH_MANY_KEEPERS.contains(scenario.name()) && !isQuick
                ? stowage(Setup.ownAdaptive(MANY_KEEPERS)).seconds() / boundSeconds
                : null;
        if (VARIED.contains(scenario.name())) {
            List.of(
                            Setup.ownDefault(1),
                            Setup.ownDefault(keepers),
                            Setup.ownAdaptive(1),
                            Setup.ownRelayed(1),
                            Setup.ownRelayed(keepers))
                    .forEach(this::stowage);
        }
        final Long cap = CAPS.get(scenario.name());
        if (cap != null) {
            stowage(Setup.capped(1, Provision.THICK, cap));
            stowage(Setup.capped(1, Provision.THIN, cap));
            stowage(Setup.ownCapped(keepers, cap));
        }
        return new Result(
                scenario.name(),
                scenario.description(),
                loss.copies(),
                boundSeconds,
                relativeTimes(systems),
                atRisk,
                TARGET,
                withSeveral,
                withMany,
                runs.stream().mapToInt(Run::mostSlots).max().orElseThrow(),
                scenario.slots(),
                runs);
    }

    private Map<String, Outcome> systems() {
        final Map<String, Outcome> outcomes = new LinkedHashMap<>();
        outcomes.put(OURS, stowage(loss.scenario().isReplicated() ? Setup.tutorial(1) : Setup.ownAdaptive(1)));
        // The other systems' erasure-coded rebuilds are not modelled.
        if (loss.scenario().isReplicated()) {
            for (final PeerRule rule : PeerRule.values()) {
                outcomes.put(rule.name().toLowerCase(Locale.ROOT), combine(seed -> PeerRun.of(loss, rule, seed)));
            }
        }
        return outcomes;
    }

    private Map<String, Double> relativeTimes(final Map<String, Outcome> outcomes) {
        final Map<String, Double> times = new LinkedHashMap<>();
        outcomes.forEach((name, outcome) -> times.put(name, outcome.seconds() / boundSeconds));
        return times;
    }

    /** Measures Stowage with a setup, and adds the result to the runs. */
    private Outcome stowage(final Setup setup) {
        final Loss stored = setup.provision() == Provision.THIN ? loss.thin(LOSS_SEED) : loss;
        final Outcome outcome = combine(seed -> StowageRun.of(stored, setup, seed));
        final long cap = setup.capBytesPerSecond();
        runs.add(new Run(
                setup.name(),
                setup.keepers(),
                outcome.seconds(),
                boundSeconds(stored, setup),
                outcome.mostSlots(),
                outcome.mostCopies(),
                outcome.longestCopySeconds(),
                outcome.timeouts(),
                setup.isCapped() ? new Cap(cap, setup.capPeriodSeconds(), outcome.peakBytesPerSecond() / cap) : null));
        return outcome;
    }

    private double boundSeconds(final Loss stored, final Setup setup) {
        if (setup.isCapped()) {
            return LowerBound.seconds(stored, (double) setup.capBytesPerSecond());
        }
        if (setup.route() != Setup.Route.THROUGH_KEEPER) {
            return boundSeconds;
        }
        final double keeperLinks = setup.keepers() * loss.scenario().hardware().linkBytesPerSecond();
        return Math.max(boundSeconds, LowerBound.bytesRead(loss) / keeperLinks);
    }

    /** Runs with each seed. Returns the mean times, the highest peaks and all timeouts. */
    private Outcome combine(final LongFunction<Outcome> run) {
        final List<Outcome> outcomes = LongStream.range(0, seeds).mapToObj(run).toList();
        return new Outcome(
                outcomes.stream().mapToDouble(Outcome::seconds).average().orElseThrow(),
                outcomes.stream().mapToDouble(Outcome::atRiskSeconds).average().orElseThrow(),
                outcomes.stream().mapToInt(Outcome::mostSlots).max().orElseThrow(),
                outcomes.stream().mapToInt(Outcome::mostCopies).max().orElseThrow(),
                outcomes.stream().mapToDouble(Outcome::longestCopySeconds).max().orElseThrow(),
                outcomes.stream().mapToInt(Outcome::timeouts).sum(),
                outcomes.stream().mapToDouble(Outcome::peakBytesPerSecond).max().orElseThrow());
    }
}
