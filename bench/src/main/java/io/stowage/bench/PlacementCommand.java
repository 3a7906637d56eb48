package io.stowage.bench;

import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.placement.PlacementBenchmark;
import io.stowage.bench.placement.PlacementOptions;
import io.stowage.bench.placement.PlacementReport;
import io.stowage.bench.placement.chart.PlacementCharts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench placement}: compares Stowage's placement with other systems' policies. */
@Command(
        name = "placement",
        description = "Compare the time, garbage and evenness of placement decisions with Ozone, HDFS and CRUSH.")
final class PlacementCommand extends BenchmarkCommand<PlacementReport> {
    private static final int DECISIONS = 20_000;
    private static final int BATCHES = 5;
    private static final int QUICK_DECISIONS = 640;
    private static final int QUICK_BATCHES = 3;
    private static final int SEGMENTS_PER_UNIT = 1_000;
    private static final int QUICK_SEGMENTS_PER_UNIT = 100;
    private static final int CLUSTERS = 200;
    private static final int QUICK_CLUSTERS = 5;

    @Option(names = "--quick", description = "Short batches, one turn: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--chunks",
            split = ",",
            defaultValue = "100,1000,10000,100000",
            description = "Sizes of the clusters on which decisions are timed (default: ${DEFAULT-VALUE}).")
    private List<Integer> chunks = List.of();

    @Option(
            names = "--full",
            split = ",",
            defaultValue = "0,50,90",
            description = "Percent of the chunks that are full (default: ${DEFAULT-VALUE}).")
    private List<Integer> full = List.of();

    @Option(
            names = "--fill-chunks",
            split = ",",
            defaultValue = "100,1000",
            description = "Sizes of the clusters that are filled to 80 %% (default: ${DEFAULT-VALUE}).")
    private List<Integer> fillChunks = List.of();

    @Option(
            names = "--rounds",
            defaultValue = "2",
            description = "Rounds per policy and cluster (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--no-peers", description = "Leave Ozone and HDFS out: nothing is built or fetched.")
    private boolean noPeers;

    @Option(names = "--no-crush", description = "Leave CRUSH out.")
    private boolean noCrush;

    @Option(
            names = "--seed",
            defaultValue = "5707",
            description = "Random seed for the clusters (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--charts", paramLabel = "DIR", description = "Write SVG charts here.")
    private @Nullable Path charts;

    @Option(names = "--cluster-files", paramLabel = "DIR", description = "Keep the cluster files here.")
    private @Nullable Path clusterFiles;

    @Override
    PlacementReport measure(final PrintStream progress) {
        if (clusterFiles != null) {
            return PlacementBenchmark.run(options(clusterFiles), progress);
        }
        try (RunDirectory directory = new RunDirectory(null)) {
            return PlacementBenchmark.run(options(directory.path()), progress);
        }
    }

    @Override
    void afterPrinting(final PlacementReport report) {
        if (charts != null) {
            PlacementCharts.write(report.timings(), report.fillings(), charts);
        }
    }

    private PlacementOptions options(final Path directory) {
        return new PlacementOptions(
                chunks,
                full,
                quick ? QUICK_DECISIONS : DECISIONS,
                quick ? QUICK_BATCHES : BATCHES,
                quick ? 1 : rounds,
                fillChunks,
                quick ? QUICK_SEGMENTS_PER_UNIT : SEGMENTS_PER_UNIT,
                quick ? QUICK_CLUSTERS : CLUSTERS,
                !noPeers,
                !noCrush,
                seed,
                directory);
    }
}
