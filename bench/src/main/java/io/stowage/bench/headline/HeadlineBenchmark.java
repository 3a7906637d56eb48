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
import io.stowage.bench.placement.own.EnginePlacement;
import io.stowage.bench.placement.own.RequestShape;
import io.stowage.bench.placement.peer.JavaProgram;
import io.stowage.bench.recover.RecoverBenchmark;
import io.stowage.server.config.IdleStrategyKind;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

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
    private static final long SEED = 5707;

    private final Size size;
    private final Supplier<String> peers;
    private final PrintStream progress;
    private final List<String> notes = new ArrayList<>();

    /** The scale of a run. */
    public enum Size {
        /** A full measurement. */
        FULL(10_000, "-f 3 -wi 5 -w 1s -i 5 -r 1s", 1_000, 36, 3),
        /** A smoke test. */
        QUICK(1_000, "-f 1 -wi 1 -w 100ms -i 1 -r 100ms", 100, 1, 1);

        private final int choiceChunks;
        private final String jmhOptions;
        private final int durableChunks;
        private final int durableSeconds;
        private final int rebuilds;

        Size(
                final int choiceChunks,
                final String jmhOptions,
                final int durableChunks,
                final int durableSeconds,
                final int rebuilds) {
            this.choiceChunks = choiceChunks;
            this.jmhOptions = jmhOptions;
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
        final List<Row> rows =
                List.of(choice, durable(durable), rebuild(), prefetching(durable), wholeAllocations(durable));
        return new HeadlineReport(
                rows,
                ratios(durable),
                durable.wholeAllocations(),
                durable.floorSyncsPerSecond(),
                notes.stream().distinct().toList(),
                machine);
    }

    private Row choice(final ClusterFiles files) {
        final Row row = new Row(
                Numbers.format("ns to choose 3 replicas among %,d chunks", size.choiceChunks),
                0,
                new LinkedHashMap<>());
        final JavaProgram ours = jmh(
                System.getProperty("java.class.path"), ForkArguments.compiler(), EnginePlacement.class.getSimpleName());
        time(ours, RequestShape.SINGLE, files, row);
        time(ours, RequestShape.BATCHED, files, row);
        try {
            timePeers(jmh(peers.get(), List.of(), "PeerPlacement"), files, row);
        } catch (final BenchException e) {
            notes.add("the peers are left out: " + e.getMessage());
        }
        return row;
    }

    private void timePeers(final JavaProgram jmh, final ClusterFiles files, final Row row) {
        for (final String policy : POLICIES) {
            try {
                time(jmh, policy, files, row);
            } catch (final BenchException e) {
                notes.add(policy + " is left out: " + e.getMessage());
            }
        }
    }

    /** Returns JMH's own main class. Its forks inherit the heap and the collector, which are the same for all systems. */
    private JavaProgram jmh(final String classPath, final List<String> jvmOptions, final String benchmark) {
        final String command = "org.openjdk.jmh.Main " + benchmark + " -bm avgt -tu ns -foe true " + size.jmhOptions;
        return new JavaProgram(classPath, jvmOptions, List.of(command.split(" ", -1)));
    }

    private void time(final JavaProgram jmh, final String policy, final ClusterFiles files, final Row row) {
        progress.println("bench: timing " + policy);
        final Path results = files.table().resolveSibling(policy + ".json");
        progress.println(jmh.run(List.of(
                "-p",
                "cluster=" + files.table(),
                "-p",
                "policy=" + policy,
                "-rf",
                "json",
                "-rff",
                results.toString())));
        add(
                row,
                policy,
                new JsonMapper()
                        .readTree(results)
                        .requiredAt("/0/primaryMetric/score")
                        .asDouble());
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

    /** Returns the row of the systems that record each extent: one keeper with the SQLite table, and durable peers. */
    static Row wholeAllocations(final DurableReport report) {
        final Row row = new Row("extents placed and recorded a second, SQLite table", 0, new LinkedHashMap<>());
        report.wholeAllocations().forEach(each -> add(row, "stowage", each.extentsPerSecond()));
        report.figures().stream()
                .filter(each -> each.durable() && !each.family().equals("stowage"))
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
        RecoverBenchmark.lostRack(size == Size.QUICK, size.rebuilds).forEach((system, time) -> add(row, system, time));
        return row;
    }

    /** Adds a figure to the column of the system that prefixes {@code name}, as in {@code hdfs-default}. */
    private static void add(final Row row, final String name, final double figure) {
        row.figures()
                .computeIfAbsent(name.split("-", 2)[0], _ -> new ArrayList<>())
                .add(figure);
    }
}
