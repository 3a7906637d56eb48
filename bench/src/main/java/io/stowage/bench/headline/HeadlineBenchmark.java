package io.stowage.bench.headline;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.ForkArguments;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.headline.HeadlineReport.Row;
import io.stowage.bench.load.Demand;
import io.stowage.bench.load.DurableBenchmark;
import io.stowage.bench.load.DurableReport;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.bench.placement.own.EngineTimingMain;
import io.stowage.bench.placement.own.RequestShape;
import io.stowage.bench.placement.peer.JavaProgram;
import io.stowage.bench.placement.peer.Peers;
import io.stowage.bench.placement.peer.TimedPolicy;
import io.stowage.bench.recover.RecoverBenchmark;
import io.stowage.server.IdleStrategyKind;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Produces the README's comparison table from parts of the placement, durable load and recovery benchmarks. */
public final class HeadlineBenchmark {
    /** The default placement policy of each system. */
    private static final List<String> POLICIES = List.of("hdfs-default", "ozone-rack-aware");

    /**
     * Stowage's target throughput when clients reserve placements in advance, as a multiple of each other system's
     * throughput.
     */
    private static final Map<String, Integer> PREFETCHING_TARGETS = Map.of("hdfs", 50, "ozone", 4);

    private static final int CLIENTS = 8;
    private static final int EXTENT_MANAGERS = 64;
    private static final long SEED = 5707;

    private final Size size;
    private final Supplier<String> peers;
    private final PrintStream progress;
    private final List<String> notes = new ArrayList<>();

    /** The scale of a run. */
    public enum Size {
        /** A full measurement. */
        FULL(10_000, 20_000, 5, 1_000, 36, 3),
        /** A smoke test. */
        QUICK(100, 640, 3, 100, 1, 1);

        private final int choiceChunks;
        private final int decisions;
        private final int batches;
        private final int durableChunks;
        private final int durableSeconds;
        private final int rebuilds;

        Size(
                final int choiceChunks,
                final int decisions,
                final int batches,
                final int durableChunks,
                final int durableSeconds,
                final int rebuilds) {
            this.choiceChunks = choiceChunks;
            this.decisions = decisions;
            this.batches = batches;
            this.durableChunks = durableChunks;
            this.durableSeconds = durableSeconds;
            this.rebuilds = rebuilds;
        }
    }

    private HeadlineBenchmark(final Size size, final Supplier<String> peers, final PrintStream progress) {
        this.size = size;
        this.peers = peers;
        this.progress = progress;
    }

    /**
     * Runs the benchmark, and deletes its files.
     *
     * @param directory a directory on the disk to log to, or null for the system's temporary directory.
     * @param peers supplies the class path of {@code bench/peers}, or throws a {@link BenchException}.
     */
    public static HeadlineReport run(
            final Size size, final @Nullable Path directory, final Supplier<String> peers, final PrintStream progress) {
        return new HeadlineBenchmark(size, peers, progress).run(directory);
    }

    private HeadlineReport run(final @Nullable Path directory) {
        final Machine machine = Machine.now();
        final Row choice;
        try (RunDirectory files = new RunDirectory(directory)) {
            choice = choice(ClusterFiles.write(size.choiceChunks, SEED, files.path()));
        }
        final List<Demand> demands = List.of(new Demand(CLIENTS, 1), new Demand(CLIENTS, 64));
        final DurableReport durable = DurableBenchmark.run(
                new DurableBenchmark.Options(
                        demands, size.durableSeconds, size.durableChunks, IdleStrategyKind.BACKOFF, directory),
                peers,
                progress);
        notes.addAll(durable.notes());
        durable.figures().stream()
                .filter(each -> !each.durable())
                .forEach(each ->
                        notes.add(each.system() + " records no blocks, so its extents a second are not durable"));
        final List<Row> rows = List.of(choice, durable(durable), rebuild(), prefetching(durable));
        return new HeadlineReport(
                rows,
                ratios(durable),
                durable.floorSyncsPerSecond(),
                notes.stream().distinct().toList(),
                machine);
    }

    private Row choice(final ClusterFiles files) {
        final Row row = new Row(
                Numbers.format("ns to choose 3 replicas among %,d chunks", size.choiceChunks),
                0,
                new LinkedHashMap<>());
        final JavaProgram ours = new JavaProgram(
                System.getProperty("java.class.path"),
                ForkArguments.compiler(),
                List.of(EngineTimingMain.class.getName()));
        time(ours.policy(RequestShape.SINGLE), files, row);
        time(ours.policy(RequestShape.BATCHED), files, row);
        for (final TimedPolicy peer : policies()) {
            try {
                time(peer, files, row);
            } catch (final BenchException e) {
                notes.add(peer.name() + " is left out: " + e.getMessage());
            }
        }
        return row;
    }

    private List<TimedPolicy> policies() {
        try {
            final JavaProgram program = Peers.program(peers.get());
            return POLICIES.stream()
                    .map(policy -> program.policy(policy, "time"))
                    .toList();
        } catch (final BenchException e) {
            notes.add("the peers are left out: " + e.getMessage());
            return List.of();
        }
    }

    private void time(final TimedPolicy contestant, final ClusterFiles files, final Row row) {
        progress.println("bench: timing " + contestant.name());
        final Timing timing = contestant.time(files, 0, size.decisions, size.batches);
        if (timing.failures() > 0) {
            throw new BenchException(
                    contestant.name() + " refused " + timing.failures() + " of " + timing.decisions() + " decisions");
        }
        add(row, contestant.name(), timing.cpuNsPerDecision());
    }

    private static Row durable(final DurableReport report) {
        final Row row =
                new Row("extents placed and durable a second, " + CLIENTS + " clients", 0, new LinkedHashMap<>());
        report.figures().stream()
                .filter(each -> !each.system().equals(DurableBenchmark.PREFETCHING))
                .forEach(each -> add(row, each.system(), each.extentsPerSecond()));
        return row;
    }

    /**
     * Returns the table row that compares Stowage's throughput with prefetched placements to that of the other systems,
     * at one extent per request.
     */
    static Row prefetching(final DurableReport report) {
        final Row row = new Row(
                "extents a second, one a call with prefetching, " + CLIENTS + " clients", 0, new LinkedHashMap<>());
        report.figures().stream()
                .filter(each -> each.demand().isSingle() && !each.system().equals("stowage"))
                .forEach(each -> add(row, each.system(), each.extentsPerSecond()));
        return row;
    }

    static List<HeadlineReport.Ratio> ratios(final DurableReport report) {
        final List<HeadlineReport.Ratio> ratios = new ArrayList<>();
        for (final DurableReport.Figures each : report.figures()) {
            final Double ratio = each.prefetchingOverThis();
            final Integer target = PREFETCHING_TARGETS.get(each.family());
            if (ratio != null && target != null) {
                ratios.add(new HeadlineReport.Ratio(each.system(), ratio, target));
            }
        }
        return ratios;
    }

    private Row rebuild() {
        progress.println("bench: rebuilding a lost rack");
        final Row row = new Row("time to rebuild a lost rack / shortest possible", 2, new LinkedHashMap<>());
        RecoverBenchmark.lostRack(size == Size.QUICK, size.rebuilds, EXTENT_MANAGERS)
                .time()
                .forEach((system, time) -> add(row, system, time));
        return row;
    }

    /** Adds a figure to the column of the system that prefixes {@code name}, as in {@code hdfs-default}. */
    private static void add(final Row row, final String name, final double figure) {
        row.figures()
                .computeIfAbsent(name.split("-", 2)[0], _ -> new ArrayList<>())
                .add(figure);
    }
}
