package io.stowage.bench.production;

import io.stowage.bench.cluster.BenchClients;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.Processes;
import io.stowage.bench.output.Numbers;
import io.stowage.client.ChunkClient;
import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/**
 * Stops the leader with SIGSTOP, and measures how long each kind of client goes without a reply. Like a dead machine, a stopped process closes no connection. All clients see the same election.
 */
final class FrozenLeader implements AutoCloseable {
    private static final long SEND_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(2);

    /** Replies in this time after the signal may be the old leader's. */
    private static final long IN_FLIGHT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final LaunchedCluster cluster;
    private final List<OperatorClient> operators = new ArrayList<>();
    private final List<ChunkClient> chunks = new ArrayList<>();
    private final Map<Figure, Long> firstReplyNs = new EnumMap<>(Figure.class);
    private long sentNs = System.nanoTime();
    private int leader;

    private FrozenLeader(final LaunchedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the median outage of each kind of client, in seconds. */
    static Map<Figure, Double> run(final LaunchedCluster cluster, final int freezes, final PrintStream progress) {
        try (BenchClients driver =
                        new BenchClients(IdleStrategyKind.SLEEP, Key.MEDIA_LIVENESS_TIMEOUT.defaultNumber());
                FrozenLeader clients = new FrozenLeader(cluster)) {
            clients.addOperator(
                    Figure.OUTAGE_AERON,
                    cluster.session("operator")
                            .channel("cluster:" + cluster.members())
                            .aeron(driver.aeron()));
            clients.addOperator(Figure.OUTAGE_TLS, cluster.session("operator"));
            clients.addChunk(Figure.OUTAGE_TLS_CHUNK, cluster.session("agent"));
            clients.addChunk(
                    Figure.OUTAGE_DATAGRAM_CHUNK,
                    cluster.session("agent")
                            .channel(MemberEndpoints.parse(cluster.members()).datagramChannel()));
            final List<Map<Figure, Double>> rounds = new ArrayList<>();
            while (rounds.size() < freezes) {
                rounds.add(clients.freeze());
                progress.println("bench: froze the leader: " + rounds.getLast());
            }
            final Map<Figure, Double> medians = new EnumMap<>(rounds.getFirst());
            medians.replaceAll(
                    (figure, _) -> Numbers.median(rounds, round -> Objects.requireNonNull(round.get(figure))));
            return medians;
        }
    }

    private Map<Figure, Double> freeze() {
        pollFor(SETTLE_NS);
        awaitReplies();
        final long pid = cluster.processes().get(leader).pid();
        Processes.signal("STOP", pid);
        final long frozenNs = System.nanoTime();
        pollFor(IN_FLIGHT_NS);
        awaitReplies();
        final Map<Figure, Double> outages = new EnumMap<>(Figure.class);
        firstReplyNs.forEach(
                (figure, timeNs) -> outages.put(figure, TimeUnit.NANOSECONDS.toMillis(timeNs - frozenNs) / 1e3));
        Processes.signal("CONT", pid);
        pollFor(SETTLE_NS);
        final Future<?> ready = CompletableFuture.runAsync(cluster::awaitReady);
        pollUntil(ready::isDone);
        Wait.result(ready);
        return outages;
    }

    private void awaitReplies() {
        firstReplyNs.clear();
        pollUntil(() -> firstReplyNs.size() == operators.size() + chunks.size());
    }

    private void pollFor(final long durationNs) {
        final long begunNs = System.nanoTime();
        pollUntil(() -> System.nanoTime() - begunNs >= durationNs);
    }

    private void pollUntil(final BooleanSupplier isDone) {
        final long begunNs = System.nanoTime();
        do {
            Wait.sleep(POLL_INTERVAL_NS);
            operators.forEach(OperatorClient::poll);
            chunks.forEach(ChunkClient::poll);
            if (System.nanoTime() - sentNs >= SEND_INTERVAL_NS) {
                sentNs = System.nanoTime();
                operators.forEach(operator -> operator.configure(StowageContender.SETTING, 0));
            }
            Wait.requireInTime("a reply to each kind of client", begunNs);
        } while (!isDone.getAsBoolean());
    }

    private void addOperator(final Figure figure, final SessionContext session) {
        operators.add(OperatorClient.asyncConnect(session.role(Role.OPERATOR), Wait.TIMEOUT_NS, new OperatorListener() {
            @Override
            public void onConnected(final StowageClient opened) {
                leader = opened.leaderMember();
            }

            @Override
            public void onReply(
                    final long correlationId,
                    final ResultCode result,
                    final Reason reason,
                    final long expected,
                    final long found,
                    final long position,
                    final int id) {
                if (result == ResultCode.OK) {
                    firstReplyNs.putIfAbsent(figure, System.nanoTime());
                }
            }
        }));
    }

    private void addChunk(final Figure figure, final SessionContext session) {
        chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                .withoutStoredId()
                .session(session.incarnation(1).errorHandler(expectedLoss -> {}))
                .settings(ChunkSettings.DEFAULTS.withKeepAliveIntervalNs(SEND_INTERVAL_NS))
                .registration(new ChunkRegistration(
                        "outage", "10.255.0.1", "z0", "r0", "", 1 + chunks.size(), "", FleetShape.UNIT_BYTES, 0))
                .probe(measurement -> measurement.tier(Tier.CAPACITY, FleetShape.UNIT_BYTES, 0, 0, 0))
                .listener(new ChunkListener() {
                    @Override
                    public void onAck(
                            final long fence, final Health health, final AdminState state, final Isolation isolation) {
                        firstReplyNs.putIfAbsent(figure, System.nanoTime());
                    }
                })));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(operators);
        CloseHelper.closeAll(chunks);
    }
}
