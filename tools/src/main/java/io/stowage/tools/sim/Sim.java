package io.stowage.tools.sim;

import io.stowage.sim.disks.DiskSimulation;
import io.stowage.sim.mutation.Fault;
import io.stowage.sim.mutation.MutationCheck;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.safety.SafetySimulation;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.tables.TableSimulation;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.OptionConverters;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage sim}: runs the deterministic simulator for one seed, a range of seeds, or consecutive seeds until a
 * time limit.
 */
@Command(
        name = "sim",
        description =
                "Simulate a cluster under faults, deterministically and in virtual time. The real engine, codecs and"
                        + " client protocols run with process crashes and a network that delays, drops, duplicates and partitions."
                        + " After every step, the space invariants are checked against the true state and a reference model. Exits"
                        + " with 1 if an invariant is violated.")
public final class Sim implements Callable<Integer> {
    private static final int STEPS = 20_000;
    private static final int STEPS_MAX = 100_000_000;
    private static final long SEED_BOUND = 1L << 48;
    private static final int MUTATION_SEEDS = 200;
    private static final int THREADS_MAX = 1_024;
    private static final double SECONDS_PER_MINUTE = 60;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed; with --swarm, the first seed. Default: a new one, which is printed.")
    private @Nullable Long seed;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            converter = SeedRange.Converter.class,
            description =
                    "Run a range of seeds, or this many starting at 1, one simulation per thread; prints the totals.")
    private @Nullable SeedRange seeds;

    @Option(
            names = "--swarm",
            paramLabel = "MINUTES",
            converter = OptionConverters.Minutes.class,
            description =
                    "Run consecutive seeds until the time is up or Ctrl-C, one simulation per thread; prints the totals.")
    private @Nullable Double swarmMinutes;

    @Option(
            names = "--steps",
            paramLabel = "N",
            description =
                    "Steps of work and faults of each seed. Default: 20000, with --disks 400, with --safety 800, with --tables 80.")
    private int steps = STEPS;

    @Option(
            names = "--disks",
            description =
                    "Simulate disk identity instead: disks are replaced, swapped, moved and cloned, nodes renumbered, and old"
                            + " backups restored. Checks that no segment is attributed to the wrong disk.")
    private boolean disks;

    @Option(
            names = "--safety",
            description =
                    "Simulate data safety instead: extent managers report their spread and answer stop checks. Checks that"
                            + " fault tolerance is never overstated and no unsafe stop is approved.")
    private boolean safety;

    @Option(
            names = "--tables",
            description =
                    "Simulate wrong extent tables, and the SDK's reads and writes of replicas, instead. Checks that no"
                            + " acknowledged write is lost.")
    private boolean tables;

    @Option(
            names = "--chunks",
            paramLabel = "N",
            description = "Chunks, two per node. Default: 10; with --safety 18, one to three per node.")
    private int chunks = SimulationOptions.CHUNKS;

    @Option(names = "--ems", paramLabel = "N", description = "Extent managers. Default: 3.")
    private int ems = SimulationOptions.EMS;

    @Option(
            names = "--without",
            paramLabel = "FAULT",
            description = "Disable a kind of fault, by its name in the totals. Repeatable.")
    private List<String> without = List.of();

    @Option(
            names = "--mistake",
            paramLabel = "NAME",
            description =
                    "Inject a deliberate mistake to verify that the checks can fail. An unknown name lists all mistakes.")
    private Mistake mistake = Mistake.NONE;

    @Option(
            names = "--mutations",
            description =
                    "Inject faults into the engine one at a time, and print how many seeds (--seeds, default: 200) it takes"
                            + " to detect each. Exits with 1 if one is not detected.")
    private boolean mutations;

    @Option(
            names = "--fault",
            paramLabel = "NAME",
            description = "Inject one of these faults, by its name in the table, and shrink the failure.")
    private @Nullable String fault;

    @Option(
            names = "--shrink",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Look for the shortest run and the shortest scenario that show the first failure (default).")
    private boolean shrinks = true;

    @Option(names = "--threads", paramLabel = "N", description = "Parallel simulations. Default: one per processor.")
    private @Nullable Integer threads;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Sim() {}

    @Override
    public Integer call() {
        check();
        if (tables) {
            steps = isGiven("--steps") ? steps : TableSimulation.STEPS;
            checkTables();
        } else if (disks) {
            steps = isGiven("--steps") ? steps : DiskSimulation.STEPS;
            checkDisks();
        } else if (safety) {
            steps = isGiven("--steps") ? steps : SafetySimulation.STEPS;
            chunks = isGiven("--chunks") ? chunks : SafetySimulation.CHUNKS;
            checkSafety();
        }
        final Terminal terminal = Invocation.of(spec).terminal();
        final int workers = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        if (mutations || fault != null) {
            final int most = seeds == null ? MUTATION_SEEDS : (int) seeds.to();
            return new MutationReport(terminal, json, most, steps).run(faults(), workers, shrinks && fault != null);
        }
        final SimReport report =
                new SimReport(terminal, json, shrinks && !disks && !safety && !tables, this::options, this::simulate);
        if (seeds == null && swarmMinutes == null) {
            return report.runOne(firstSeed(), seed == null);
        }
        try (Running running =
                Running.until(swarmMinutes == null ? null : swarmMinutes * SECONDS_PER_MINUTE, spec.commandLine())) {
            return seeds == null ? swarm(report, running, workers) : range(report, running, seeds, workers);
        }
    }

    private SimulationResult simulate(final SimulationOptions options) {
        if (tables) {
            return TableSimulation.run(options);
        }
        return disks ? DiskSimulation.run(options) : safety ? SafetySimulation.run(options) : Simulation.run(options);
    }

    private Integer range(final SimReport report, final Running running, final SeedRange range, final int workers) {
        final AtomicLong next = new AtomicLong(range.from());
        return report.runMany(
                () -> next.get() <= range.to() ? OptionalLong.of(next.getAndIncrement()) : OptionalLong.empty(),
                running,
                (int) Math.min(workers, range.size()),
                range.size());
    }

    private Integer swarm(final SimReport report, final Running running, final int workers) {
        final AtomicLong next = new AtomicLong(firstSeed());
        return report.runMany(() -> OptionalLong.of(next.getAndIncrement()), running, workers, SimReport.TIME_LIMITED);
    }

    private long firstSeed() {
        return seed == null ? ThreadLocalRandom.current().nextLong(1, SEED_BOUND) : seed;
    }

    private SimulationOptions options(final long oneSeed) {
        SimulationOptions options =
                SimulationOptions.of(oneSeed, steps).with(mistake).withFleet(chunks, ems);
        for (final String kind : without) {
            options = options.without(kind);
        }
        return options;
    }

    private List<Fault> faults() {
        try {
            return fault == null ? MutationCheck.faults() : List.of(MutationCheck.fault(fault));
        } catch (final IllegalArgumentException unknown) {
            throw usageError(String.valueOf(unknown.getMessage()));
        }
    }

    private void check() {
        if (mutations || fault != null) {
            checkMutations();
        }
        if (seeds != null && (seed != null || swarmMinutes != null)) {
            throw usageError("--seeds names all seeds; leave out " + (seed != null ? "--seed" : "--swarm"));
        }
        if (swarmMinutes != null && !(swarmMinutes > 0)) {
            throw usageError("--swarm must be above 0 minutes, not " + swarmMinutes);
        }
        if (steps < 1 || steps > STEPS_MAX) {
            throw usageError("--steps must be between 1 and " + STEPS_MAX + ", not " + steps);
        }
        if (chunks < 1 || chunks > SimulationOptions.CHUNKS_MAX) {
            throw usageError("--chunks must be between 1 and " + SimulationOptions.CHUNKS_MAX + ", not " + chunks);
        }
        if (ems < 1 || ems > SimulationOptions.EMS_MAX) {
            throw usageError("--ems must be between 1 and " + SimulationOptions.EMS_MAX + ", not " + ems);
        }
        if (threads != null && (threads < 1 || threads > THREADS_MAX)) {
            throw usageError("--threads must be between 1 and " + THREADS_MAX + ", not " + threads);
        }
    }

    private void checkTables() {
        for (final String option :
                List.of("--disks", "--safety", "--mutations", "--fault", "--mistake", "--chunks", "--ems")) {
            if (isGiven(option)) {
                throw usageError(option + " does not apply to --tables; leave one out");
            }
        }
        if (steps > TableSimulation.STEPS_MAX) {
            throw usageError("--tables takes at most " + TableSimulation.STEPS_MAX + " steps; run more seeds instead");
        }
    }

    private void checkDisks() {
        if (safety) {
            throw usageError("--disks and --safety are different kinds of simulation; leave one out");
        }
        refuseWith("--disks", List.of("--mutations", "--fault", "--mistake", "--ems"));
        if (steps > DiskSimulation.STEPS_MAX || chunks > DiskSimulation.CHUNKS_MAX) {
            throw usageError("--disks takes at most " + DiskSimulation.STEPS_MAX + " steps and "
                    + DiskSimulation.CHUNKS_MAX + " chunks; run more seeds instead");
        }
    }

    private void checkSafety() {
        if (mutations || fault != null) {
            throw usageError("each fault chooses its kind of history; leave out --safety");
        }
        refuseWith("--safety", List.of("--mistake"));
        if (steps > SafetySimulation.STEPS_MAX
                || chunks > SafetySimulation.CHUNKS_MAX
                || ems > SafetySimulation.EMS_MAX) {
            throw usageError(
                    "--safety takes at most " + SafetySimulation.STEPS_MAX + " steps, " + SafetySimulation.CHUNKS_MAX
                            + " chunks and " + SafetySimulation.EMS_MAX + " extent managers; run more seeds instead");
        }
    }

    private void refuseWith(final String kind, final List<String> options) {
        for (final String option : options) {
            if (isGiven(option)) {
                throw usageError(option + " applies only to the space simulation; leave it out, or " + kind);
            }
        }
    }

    private boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void checkMutations() {
        final String option = mutations ? "--mutations" : "--fault";
        if (mutations && fault != null) {
            throw usageError("--mutations takes all faults; leave out --fault");
        }
        if (seed != null || swarmMinutes != null || mistake != Mistake.NONE) {
            throw usageError(option + " takes --seeds and --steps; leave out "
                    + (seed != null ? "--seed" : swarmMinutes != null ? "--swarm" : "--mistake"));
        }
        if (seeds != null && (seeds.from() != 1 || seeds.to() > Integer.MAX_VALUE)) {
            throw usageError(option + " begins with seed 1; write --seeds " + seeds.to());
        }
    }

    private ParameterException usageError(final String what) {
        return new ParameterException(spec.commandLine(), what);
    }
}
