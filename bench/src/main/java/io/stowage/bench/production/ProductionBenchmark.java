package io.stowage.bench.production;

import io.stowage.bench.cluster.EchoFloor;
import io.stowage.bench.cluster.EtcdCluster;
import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveRun;
import io.stowage.bench.curve.CurveSubject;
import io.stowage.bench.daemons.Daemons;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.bench.production.ProductionOptions.Part;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** Measures Stowage, then etcd, and then the floor of the latency curve. Only one cluster runs at a time. */
public final class ProductionBenchmark {
    private static final String ENCRYPTION = "cluster.encryption";
    private static final int ROUNDS = 11;

    private final ProductionOptions options;
    private final Path directory;
    private final PrintStream progress;
    private final List<String> notes = new ArrayList<>();
    private final List<CurvePoint> curve = new ArrayList<>();
    private volatile @Nullable AutoCloseable running;
    private boolean usesClassCache;
    private @Nullable String etcdVersion;

    private ProductionBenchmark(final ProductionOptions options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
    }

    /** Runs the benchmark. The members' files and logs are kept only if it fails. */
    public static ProductionReport run(
            final ProductionOptions options, final @Nullable Path parent, final PrintStream progress) {
        final ProductionBenchmark benchmark = new ProductionBenchmark(options, RunDirectory.newIn(parent), progress);
        progress.println("bench: the members' files are in " + benchmark.directory);
        final Thread cleaner = new Thread(() -> CloseHelper.quietClose(benchmark.running), "bench-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        final ProductionReport report = benchmark.measure();
        IoUtil.delete(benchmark.directory.toFile(), true);
        Runtime.getRuntime().removeShutdownHook(cleaner);
        return report;
    }

    private ProductionReport measure() {
        final Machine machine = Machine.now();
        if (!"off".equals(System.getenv("STOWAGE_CACHE"))) {
            progress.println("bench: preparing the launcher's class cache");
            try (LaunchedCluster cluster = create("cache", options.settings())) {
                cluster.prepareClassCache();
            }
        }
        final LaunchedCluster cluster = create("stowage", options.settings());
        final boolean isEncrypted = isEncrypted(cluster);
        final Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        if (options.needsSharedCluster()) {
            figures.putAll(measureStowage(cluster));
        }
        if (!isEncrypted) {
            notes.add("Traffic between Stowage's members was NOT encrypted.");
        } else if (options.rows().contains(Part.ENCRYPTION)) {
            figures.putAll(compareEncryption());
        }
        if (options.rows().contains(Part.CURVE)) {
            // A new cluster, so that the curve does not depend on which other rows are measured.
            measureStowageCurve(options.needsSharedCluster() ? create("curve", options.settings()) : cluster);
        }
        final Map<Figure, Double> etcd = options.withEtcd() ? measureEtcd() : Map.of();
        if (options.rows().contains(Part.FLOOR)) {
            measureFloor();
        }
        return new ProductionReport(
                figures,
                etcd,
                curve,
                new ProductionReport.Setup(cluster.setting("journal.sync"), isEncrypted, usesClassCache, etcdVersion),
                notes,
                options,
                machine);
    }

    private Map<Figure, Double> measureStowage(final LaunchedCluster cluster) {
        try (Contender stowage = new StowageContender(cluster)) {
            final Map<Figure, Double> figures = measurement("stowage", stowage)
                    .run(
                            options.rows(),
                            () -> options.rows().contains(Part.FREEZE)
                                    ? FrozenLeader.run(cluster, options.rounds(), progress)
                                    : Map.of());
            usesClassCache = cluster.usesClassCache();
            return figures;
        }
    }

    private void measureStowageCurve(final LaunchedCluster cluster) {
        try (Contender stowage = new StowageContender(cluster, Daemons::pollNextNode)) {
            measureCurve(stowage);
            usesClassCache = cluster.usesClassCache();
        }
    }

    private void measureCurve(final Contender system) {
        system.start();
        system.startKeepAlives();
        curve.addAll(CurveRun.measure(system.curveSubject(), options.curve(), options.warmUpSeconds(), progress));
    }

    private void measureFloor() {
        try (EchoFloor echo = new EchoFloor(directory.resolve("echo"))) {
            running = echo;
            curve.addAll(CurveRun.measure(echo.subject(), options.curve(), options.warmUpSeconds(), progress));
        }
        // The echo has warmed up the schedule's code, and the baseline has no other.
        curve.addAll(CurveRun.measure(CurveSubject.IDLE, options.curve(), 0, progress));
    }

    private static boolean isEncrypted(final LaunchedCluster cluster) {
        return cluster.setting(ENCRYPTION).equals("required");
    }

    /** Loads two new clusters in turn. A rate drifts by more than the difference as processes warm up and logs grow. */
    private Map<Figure, Double> compareEncryption() {
        final List<String> settings = new ArrayList<>(options.settings());
        settings.add(ENCRYPTION + "=off");
        try (Contender encrypted = new StowageContender(create("encrypted", options.settings()))) {
            // The first cluster must run before the second looks for free ports.
            warmUp(encrypted);
            try (Contender plain = new StowageContender(create("unencrypted", settings))) {
                running = () -> CloseHelper.closeAll(encrypted, plain);
                warmUp(plain);
                return alternate(encrypted, plain);
            }
        }
    }

    private void warmUp(final Contender system) {
        system.start();
        system.startKeepAlives();
        system.pipeline(Measurement.MAX_DEPTH, TimeUnit.SECONDS.toNanos(options.warmUpSeconds()));
    }

    private Map<Figure, Double> alternate(final Contender encrypted, final Contender plain) {
        final long roundNs = TimeUnit.SECONDS.toNanos(options.seconds()) / 4;
        final double[] with = new double[ROUNDS];
        final double[] without = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            with[round] = encrypted.pipeline(Measurement.MAX_DEPTH, roundNs);
            without[round] = plain.pipeline(Measurement.MAX_DEPTH, roundNs);
            progress.println("bench: writes/s with and without member encryption: " + Math.round(with[round]) + ", "
                    + Math.round(without[round]));
        }
        Arrays.sort(with);
        Arrays.sort(without);
        return Map.of(Figure.PIPELINED_ENCRYPTED, with[ROUNDS / 2], Figure.PIPELINED_UNENCRYPTED, without[ROUNDS / 2]);
    }

    private Map<Figure, Double> measureEtcd() {
        final Path program = EtcdCluster.installed().orElse(null);
        if (program == null) {
            notes.add("etcd is left out: it is not on the PATH.");
            return Map.of();
        }
        // An untimed start loads the executable, and the classes of the client that waits for it.
        try (EtcdContender etcd = new EtcdContender(program, RunDirectory.newIn(directory))) {
            running = etcd;
            etcd.start();
            etcdVersion = etcd.version();
        }
        if (options.rows().contains(Part.CURVE)) {
            try (Contender etcd = new EtcdContender(program, RunDirectory.newIn(directory))) {
                running = etcd;
                measureCurve(etcd);
            }
        }
        if (!options.needsSharedCluster()) {
            return Map.of();
        }
        try (Contender etcd = new EtcdContender(program, RunDirectory.newIn(directory))) {
            running = etcd;
            return measurement("etcd", etcd).run(options.rows(), Map::of);
        }
    }

    private LaunchedCluster create(final String name, final List<String> settings) {
        final LaunchedCluster cluster = new LaunchedCluster(directory.resolve(name), settings, options);
        running = cluster;
        return cluster;
    }

    private Measurement measurement(final String name, final Contender system) {
        return new Measurement(system, options, line -> progress.println("bench: " + name + ": " + line));
    }
}
