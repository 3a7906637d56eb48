package io.stowage.bench.latency;

import io.stowage.bench.cluster.BenchClients;
import io.stowage.bench.cluster.BenchedCluster;
import io.stowage.bench.cluster.ClusterOptions;
import io.stowage.bench.cluster.MemberKind;
import io.stowage.bench.cluster.MemberSettings;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import io.stowage.engine.state.FeatureLevel;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Measures allocation latency with and without placements reserved in advance (prefetching). Two {@code ExtentKeeper}
 * clients allocate concurrently at the same rate, so both see the same {@link Events}.
 */
public final class LatencyBenchmark {
    private static final int PREFETCHING_EM = BenchFleet.FILLING_EM + 1;
    private static final int ROUND_TRIP_EM = PREFETCHING_EM + 1;
    private static final long BALANCE_PERIOD_MS = 2_000;
    private static final long OPERATOR_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final LatencyOptions options;
    private final BenchedCluster cluster;
    private final BenchClients clients;
    private final PrintStream progress;

    private LatencyBenchmark(
            final LatencyOptions options,
            final BenchedCluster cluster,
            final BenchClients clients,
            final PrintStream progress) {
        this.options = options;
        this.cluster = cluster;
        this.clients = clients;
        this.progress = progress;
    }

    /** Runs the benchmark. The members' files and logs are kept only if it fails. */
    public static LatencyReport run(final LatencyOptions options, final PrintStream progress) {
        final Path directory = RunDirectory.newIn(options.directory());
        final FleetShape shape = new FleetShape(options.chunks());
        final ClusterOptions members = options.cluster();
        final LatencyReport report;
        progress.println("bench: starting " + members.members() + " members in " + directory);
        try (BenchedCluster cluster = new BenchedCluster(
                        MemberKind.STOWAGE, directory, members, shape.limitsOfActive(2), options.times(), null);
                BenchClients clients =
                        new BenchClients(MemberSettings.IDLE, options.times().livenessNs())) {
            final Thread cleaner = new Thread(cluster::abandon, "bench-cleaner");
            Runtime.getRuntime().addShutdownHook(cleaner);
            cluster.awaitStarted();
            report = new LatencyBenchmark(options, cluster, clients, progress).measure(shape);
            Runtime.getRuntime().removeShutdownHook(cleaner);
        }
        IoUtil.delete(directory.toFile(), true);
        return report;
    }

    private LatencyReport measure(final FleetShape shape) {
        final Machine machine = Machine.now();
        progress.println("bench: registering " + shape.chunks() + " chunks");
        final int[] chunks = clients.build(cluster, shape);
        final List<WatchedTable> tables = List.of(new WatchedTable(shape, chunks), new WatchedTable(shape, chunks));
        try (BlockingOperator operator =
                BlockingOperator.connect(clients.session(cluster, Role.OPERATOR, 0), OPERATOR_TIMEOUT_NS)) {
            prepare(operator);
            try (CollectorPauses pauses = new CollectorPauses();
                    LoadThread prefetching = keeper(PREFETCHING_EM, tables.getFirst());
                    LoadThread roundTrip = keeper(ROUND_TRIP_EM, tables.getLast());
                    LoadThread baseline = LoadThread.ofBaseline(options.rate())) {
                final List<LoadThread> loads = List.of(prefetching, roundTrip, baseline);
                final Supplier<LatencyReport.Delays> delays = () -> new LatencyReport.Delays(
                        prefetching.takeLongestPoll(), roundTrip.takeLongestPoll(), pauses.takeLongestNs());
                final List<Events.Period> periods =
                        new Events(cluster, operator, tables, loads, delays, options.eventSeconds(), progress).run();
                return LatencyReport.of(
                        options, periods, prefetching.stop(), roundTrip.stop(), baseline.stop(), machine);
            }
        }
    }

    /**
     * Pauses balance, configures it to start promptly when resumed, and waits for the newest feature level, which
     * prefetching needs.
     */
    private static void prepare(final BlockingOperator operator) {
        operator.command(() -> operator.client().pauseRebalance(true)).orThrow();
        operator.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0).orThrow();
        operator.configure(ConfigKey.BALANCE_PERIOD_MS, BALANCE_PERIOD_MS).orThrow();
        final long deadlineNs = System.nanoTime() + OPERATOR_TIMEOUT_NS;
        while (new ClusterQueries(operator).rules().level() < FeatureLevel.NEWEST) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new BenchException("the feature level has not risen within a minute");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private LoadThread keeper(final int em, final WatchedTable table) {
        final SessionContext session = clients.session(cluster, Role.EXTENT_MANAGER, em)
                .errorHandler(error -> progress.println("bench: keeper " + em + ": " + error.getMessage()));
        return LoadThread.ofKeeper(session, table, options.rate(), em == PREFETCHING_EM);
    }
}
