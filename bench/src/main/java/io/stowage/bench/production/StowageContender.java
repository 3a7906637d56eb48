package io.stowage.bench.production;

import io.stowage.bench.cluster.Members;
import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveSubject;
import io.stowage.bench.curve.PolledClient;
import io.stowage.bench.daemons.Daemons;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.ReportingManagers;
import io.stowage.bench.load.SessionCommander;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.TlsConnector;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.client.blocking.internal.ReservationRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Stowage's cluster with SDK clients, which use TLS and client certificates. */
final class StowageContender implements Contender {
    /** The setting that must survive a restart. It has no effect while no chunk fails. */
    static final ConfigKey SETTING = ConfigKey.MASS_FAILURE_HOLD_MS;

    private static final int OUTAGE_MANAGER = 1_000;
    private static final int FIRST_TIMED_MANAGER = 1_001;

    final LaunchedCluster cluster;
    private final Consumer<Daemons> chunkPolling;
    private final AtomicInteger timedIncarnation = new AtomicInteger();
    private CompletableFuture<?> keepAlives = CompletableFuture.completedFuture(null);
    private volatile boolean sendsKeepAlives;
    private int incarnation;
    private volatile int usedIds;

    StowageContender(final LaunchedCluster cluster) {
        this(cluster, Daemons::round);
    }

    /** {@code chunkPolling} is called repeatedly once the chunks have registered. It must wait between polls. */
    StowageContender(final LaunchedCluster cluster, final Consumer<Daemons> chunkPolling) {
        this.cluster = cluster;
        this.chunkPolling = chunkPolling;
    }

    @Override
    public void start() {
        cluster.start();
    }

    @Override
    public Members members() {
        return cluster;
    }

    @Override
    public void startKeepAlives() {
        incarnation++;
        final Map<Integer, TlsConnector> nodes = new HashMap<>();
        final Daemons daemons = new Daemons(
                CHUNKS,
                Daemons.CHUNKS_PER_NODE,
                node -> cluster.session("agent")
                        .tls(nodes.computeIfAbsent(node, _ -> cluster.connector("agent")))
                        .incarnation(incarnation),
                0);
        final long begunNs = System.nanoTime();
        while (!daemons.areAllAcked()) {
            daemons.round();
            Wait.requireInTime("the chunks to register. " + daemons.lastError(), begunNs);
        }
        sendsKeepAlives = true;
        keepAlives = CompletableFuture.runAsync(
                () -> {
                    try (daemons) {
                        while (sendsKeepAlives) {
                            chunkPolling.accept(daemons);
                        }
                    }
                },
                Thread.ofPlatform().name("bench-chunks").daemon()::start);
    }

    @Override
    public void stopKeepAlives() {
        sendsKeepAlives = false;
        keepAlives.join();
    }

    @Override
    public Writer connect() {
        final BlockingOperator operator = operator();
        return new Writer() {
            @Override
            public void write(final long value) {
                operator.configure(SETTING, value).orThrow();
            }

            @Override
            public long read() {
                return operator.config().stream()
                        .filter(row -> row.key() == SETTING)
                        .findFirst()
                        .orElseThrow()
                        .value();
            }

            @Override
            public void close() {
                operator.close();
            }
        };
    }

    @Override
    public ReservingManager connectBlocking(final int number) {
        return new ReservingManager(
                manager(FIRST_TIMED_MANAGER + number).incarnation(timedIncarnation.incrementAndGet()));
    }

    @Override
    public CurveSubject curveSubject() {
        return new CurveSubject(
                CurvePoint.STOWAGE,
                onReply -> PolledClient.start(connectBlocking(0), onReply),
                cluster.processes().stream().map(Process::toHandle).toList(),
                cluster::leader);
    }

    @Override
    public double pipeline(final int depth, final LongPredicate sendsAtNs, final Runnable onReply) {
        // An attempt without a grant leaves the ID unused.
        final int extentManager = usedIds + 1;
        try (BlockingOperator operator = operator()) {
            operator.connectEm(extentManager, 1).outcome().orThrow();
        }
        final ReservationPipeline.Result result =
                ReservationPipeline.run(manager(extentManager), depth, sendsAtNs, () -> {
                    usedIds = extentManager;
                    onReply.run();
                });
        try (BlockingOperator operator = operator()) {
            final long segments = new ManagerQueries(operator)
                    .reservations(extentManager).stream()
                            .mapToLong(ReservationRow::segments)
                            .sum();
            if (segments != result.extents() * Grants.REPLICAS) {
                throw new BenchException(
                        result.extents() + " extents were granted, but " + segments + " segments are reserved");
            }
        }
        return result.requestsPerSecond();
    }

    @Override
    public long killLeader() {
        try (ManagerOutage manager = watchOutage()) {
            return manager.afterKill(cluster);
        }
    }

    /** Asks the leader to hand over, and returns an extent manager's longest wait in nanoseconds. */
    long handOver() {
        try (ManagerOutage manager = watchOutage();
                StowageClient operator =
                        StowageClient.connect(cluster.session("operator").role(Role.OPERATOR))) {
            return manager.duringHandOver(operator);
        }
    }

    private ManagerOutage watchOutage() {
        return new ManagerOutage(manager(OUTAGE_MANAGER).incarnation(++incarnation));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(this::stopKeepAlives, cluster);
    }

    /** Grows the fleet to 10,000 chunks, whose reports fill 90 % of the default table. New ones send one keepalive. */
    void enlarge() {
        final int[] chunks = new int[10_000 - CHUNKS];
        final int each = chunks.length / 25;
        IntStream.range(0, 25)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> register(chunks, i * each, (i + 1) * each),
                        Thread.ofPlatform().daemon()::start))
                .toList()
                .forEach(Wait::result);
        for (int em = 80; em < 128; em++) {
            ReportingManagers.report(manager(em), chunks, new SleepingMillisIdleStrategy());
        }
    }

    private void register(final int[] chunks, final int from, final int to) {
        final SessionContext context = cluster.session("operator").role(Role.OPERATOR);
        try (StowageClient session = connectInTurn(context)) {
            final UUID id = UUID.fromString(cluster.setting("server.cluster-id"));
            final BenchFleet fleet =
                    new BenchFleet(new SessionCommander(session, id, new SleepingMillisIdleStrategy(2)));
            fleet.configure(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
            for (int i = from; i < to; i++) {
                final int node = i / Daemons.CHUNKS_PER_NODE;
                final String address = "10.1." + node / 256 + "." + node % 256;
                if (i % Daemons.CHUNKS_PER_NODE == 0) {
                    fleet.registerNode("large" + node, address, "z" + node % 3, "r" + node % 60);
                }
                chunks[i] = fleet.registerChunk(address, i % Daemons.CHUNKS_PER_NODE, 16L << 40);
                fleet.keepAlive(chunks[i], 16L << 40);
            }
        }
    }

    /** Concurrent handshakes can time out on a member that has just started. */
    private synchronized StowageClient connectInTurn(final SessionContext context) {
        return StowageClient.connect(context);
    }

    private SessionContext manager(final int id) {
        return cluster.session("extent-manager")
                .role(Role.EXTENT_MANAGER)
                .senderId(id)
                .incarnation(1);
    }

    private BlockingOperator operator() {
        return BlockingOperator.connect(cluster.session("operator").role(Role.OPERATOR), Wait.TIMEOUT_NS);
    }
}
