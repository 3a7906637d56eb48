package io.stowage.bench;

import io.stowage.bench.curve.CurveChart;
import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.headline.HeadlineBenchmark;
import io.stowage.bench.headline.HeadlineBenchmark.Size;
import io.stowage.bench.headline.HeadlineReport;
import io.stowage.bench.placement.peer.PeerBuild;
import io.stowage.bench.production.ProductionBenchmark;
import io.stowage.bench.production.ProductionOptions;
import io.stowage.bench.production.ProductionReport;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench peers}: produces the README's comparisons with etcd, HDFS, Ozone and Ceph. */
@Command(
        name = "peers",
        description = {
            "Compare three members with etcd, if that is installed, using TLS and forced writes.",
            "Compare one server with HDFS, Ozone and Ceph: placement time, durable placements per second, and rack rebuild time."
        })
final class PeersCommand extends BenchmarkCommand<PeersReport> {
    private enum Comparison {
        CLUSTER,
        STANDALONE
    }

    @Option(names = "--quick", description = "Small clusters: a smoke test; results are not meaningful.")
    private boolean quick;

    @Option(
            names = "--directory",
            description = "Directory for the logs, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Option(
            names = "--only",
            description = "Run one comparison: cluster or standalone. The options below apply to the cluster.")
    private @Nullable Comparison only;

    @Option(names = "--rows", split = ",", description = "Rows to measure: ${COMPLETION-CANDIDATES} (default: all).")
    private Set<ProductionOptions.Part> rows = EnumSet.allOf(ProductionOptions.Part.class);

    @Option(names = "--no-etcd", description = "Leave etcd out.")
    private boolean withoutEtcd;

    @Option(names = "--warm-up-seconds", description = "Unmeasured time before each load (default: 24).")
    private @Nullable Integer warmUpSeconds;

    @Option(
            names = "--seconds",
            description = "Measured time of each row (default: 8), and of each rate of the curve (default: 60).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rates",
            split = ",",
            description = "Requests per second of the rows curve and floor (default: 100,1000,10000).")
    private @Nullable List<Integer> rates;

    @Option(names = "--charts", paramLabel = "DIR", description = "Write an SVG chart of the latency curve here.")
    private @Nullable Path charts;

    @Option(names = "--rounds", description = "Leaders to freeze, kill or hand over in each such row (default: 3).")
    private @Nullable Integer rounds;

    @Option(
            names = "-D",
            paramLabel = "KEY=VALUE",
            description = "Additional setting for Stowage's members. Repeatable.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--member-option", description = "Additional JVM option for Stowage's members. Repeatable.")
    private List<String> memberOptions = new ArrayList<>();

    @Option(names = "--launcher", description = "The stowage command of another build, to run the members with.")
    private @Nullable String launcher;

    @Override
    PeersReport measure(final PrintStream progress) {
        final CurveOptions curve = quick ? CurveOptions.QUICK : CurveOptions.DEFAULT;
        final ProductionOptions options = new ProductionOptions(
                rows,
                !withoutEtcd,
                Objects.requireNonNullElse(warmUpSeconds, quick ? 0 : 24),
                Objects.requireNonNullElse(seconds, quick ? 1 : 8),
                Objects.requireNonNullElse(rounds, quick ? 1 : 3),
                settings,
                memberOptions,
                launcher,
                new CurveOptions(
                        Objects.requireNonNullElse(rates, curve.rates()),
                        Objects.requireNonNullElse(seconds, curve.seconds())));
        // The standalone server runs in this JVM, so it goes first, before other transports affect its compiled code.
        final HeadlineReport standalone = only == Comparison.CLUSTER
                ? null
                : HeadlineBenchmark.run(
                        quick ? Size.QUICK : Size.FULL, directory, () -> PeerBuild.classPath(progress), progress);
        return new PeersReport(
                only == Comparison.STANDALONE ? null : ProductionBenchmark.run(options, directory, progress),
                standalone);
    }

    @Override
    void afterPrinting(final PeersReport report) {
        final ProductionReport cluster = report.cluster();
        if (charts != null && cluster != null) {
            CurveChart.write(cluster.curve(), charts);
        }
    }
}
