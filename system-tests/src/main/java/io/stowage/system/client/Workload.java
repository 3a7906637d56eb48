package io.stowage.system.client;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.system.history.History;
import io.stowage.system.history.Operation;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.Network;
import io.stowage.system.machine.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Runs rate-limited clients over HTTPS, TLS and Aeron. Some write and read cluster settings for the linearizability
 * check; the others compete for the space of three small chunks.
 */
public final class Workload implements AutoCloseable {
    public static final int SEGMENTS_PER_CHUNK = 4;
    /**
     * The timeout for anything that must happen eventually. It is far above the 60 s for which starting members wait
     * for each other.
     */
    public static final Duration DEADLINE = Duration.ofMinutes(3);

    private static final int CHUNKS = 3;
    private static final int MAX_PAUSE_MS = 500;
    private static final int RETRY_PAUSE_MS = 500;
    private static final int PATIENT_MS = 15_000;

    private final Cluster cluster;
    private final Timeline timeline;
    private final SplittableRandom seeds;
    private final History history = new History();
    private final List<Client> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final HttpsConnection setup;
    private final Backups backups;
    private final OwnDriver driver = OwnDriver.launch(context ->
            context.sharedIdleStrategy(new SleepingMillisIdleStrategy(5)).errorHandler(_ -> {}));
    private volatile boolean isRunning = true;
    private volatile OptionalLong historyEndNs = OptionalLong.empty();

    public Workload(final Cluster cluster, final Timeline timeline, final long seed) {
        this.cluster = cluster;
        this.timeline = timeline;
        seeds = new SplittableRandom(seed);
        backups = new Backups(cluster, timeline);
        setup = https("operator", PATIENT_MS);
    }

    public History history() {
        return history;
    }

    public Backups backups() {
        return backups;
    }

    public void start() {
        prepareState();
        // Operators' HTTPS requests share one session, so those of several clients queue inside the leader.
        for (final int timeoutMs : List.of(2000, 3000, 4000, 5000)) {
            startRegisterClient("https-" + timeoutMs + "ms", https("operator", timeoutMs));
        }
        startRegisterClient("tls-registers", tls());
        startRegisterClient("aeron-registers", aeron());
        startSpaceClient("https-space", https("extent-manager", PATIENT_MS), 1);
        startSpaceClient("tls-space", tls(), 2);
        startSpaceClient("aeron-space", aeron(), 3);
    }

    /** Adds up to 2 MiB of log a second, with long reservations that exclude every chunk. */
    public void startFiller() {
        final String item = """
                {"tier":"CAPACITY","provision":"THICK","replicas":1,"extents":1,"exclude":[1,2%s]}""".formatted(",3".repeat(15_000));
        final String request = """
                {"command":"reserveForAllocation","em":4,"version":1,"items":[%1$s,%1$s,%1$s]}""".formatted(item);
        threads.add(Thread.ofPlatform().daemon().name("filler").start(() -> {
            try (Connection connection = tls()) {
                while (isRunning) {
                    connection.send(request);
                    connection.idle(80);
                }
            }
        }));
    }

    /** Returns the ID of the member that sent the latest acknowledgement. */
    public int leader() {
        return history.latestAcknowledged().member();
    }

    /**
     * Returns the name and latest error of each client that has received fewer than the given number of
     * acknowledgements since {@code sinceNs}.
     */
    public List<String> unserved(final long sinceNs, final int acknowledgements) {
        final List<String> served = history.acknowledgedSince(sinceNs).stream()
                .map(Operation::client)
                .toList();
        return clients.stream()
                .filter(client -> Collections.frequency(served, client.name()) < acknowledgements)
                .map(client -> client.name() + " " + client.lastError())
                .toList();
    }

    /**
     * Asks the leader for a snapshot, waits up to {@code timeoutMs} for the reply, and logs the outcome. A failure is
     * only logged.
     */
    public void snapshot(final int timeoutMs) {
        try (HttpsConnection connection = new HttpsConnection(cluster, "operator", timeoutMs, leader())) {
            timeline.log(
                    "snapshot: " + connection.post("/v1/cluster/snapshot", "").body());
        }
    }

    /** Registers the disk of chunk 1 as its daemon would, and returns whether it is refused because the state is lost. */
    public boolean isOldDiskRefused() {
        final Reply reply = setup.send("""
                {"command":"registerChunk","chunk":1,"incarnation":1,"keepsId":true,"ip":"10.77.1.1","port":10201}""");
        return reply.body().path("reason").asString().equals("STATE_LOST");
    }

    /** Exempts later requests from the checks, because the state is about to be replaced. */
    public void endHistory() {
        historyEndNs = OptionalLong.of(timeline.nowNs());
    }

    public OptionalLong historyEndNs() {
        return historyEndNs;
    }

    /** Sends one keepalive for each chunk. With the workload's session timeout, that keeps it healthy for an hour. */
    public void keepChunksAlive() {
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            require("""
                    {"command":"keepAlive","chunk":%s,"fence":-1,"tiers":{"CAPACITY":{"total":%s}}}""".formatted(chunk, SEGMENTS_PER_CHUNK * Client.SEGMENT_BYTES));
        }
    }

    /**
     * Stops the clients, waits for their requests in flight so that the history is complete, and closes the
     * connections.
     */
    @Override
    public void close() {
        isRunning = false;
        if (!Timeline.await(DEADLINE, () -> threads.stream().noneMatch(Thread::isAlive))) {
            throw new IllegalStateException("a client hangs");
        }
        CloseHelper.closeAll(setup, driver);
    }

    private void prepareState() {
        require(Client.setConfig("RECOVER_DELAY_MS", Duration.ofDays(1).toMillis()));
        require(Client.setConfig("CHUNK_SESSION_TIMEOUT_MS", Duration.ofHours(1).toMillis()));
        // Without headroom, a single segment too many exceeds a chunk's capacity.
        for (final String key : List.of("HEADROOM_PROTECT_PPM", "HEADROOM_NEW_PPM", "REBUILD_HEADROOM")) {
            require(Client.setConfig(key, 0));
        }
        for (int id = 1; id <= CHUNKS; id++) {
            require("{\"command\":\"registerChunk\",\"ip\":\"10.77.1." + id
                    + "\",\"port\":10201,\"storedId\":\"WAIVED\"}");
        }
        keepChunksAlive();
    }

    private void require(final String request) {
        if (!Timeline.await(DEADLINE, () -> setup.send(request).isAcknowledged())) {
            throw new IllegalStateException(request + " was not acknowledged: " + setup.send(request));
        }
    }

    private void startRegisterClient(final String name, final Connection connection) {
        final Client client = new Client(name, connection, history, timeline);
        if (clients.isEmpty()) {
            initialiseRegisters(client);
        }
        startClient(
                client,
                connection,
                random ->
                        random.nextInt(5) < 3 ? client.write(random.nextInt(Client.REGISTERS.size())) : client.read());
    }

    private static void initialiseRegisters(final Client client) {
        if (!Timeline.await(
                DEADLINE, () -> IntStream.range(0, Client.REGISTERS.size()).allMatch(client::write))) {
            throw new IllegalStateException("the first writes were not acknowledged: " + client.lastError());
        }
    }

    private void startSpaceClient(final String name, final Connection connection, final int extentManager) {
        require("{\"command\":\"connectEm\",\"em\":" + extentManager + ",\"tableIdentity\":\"WAIVED\"}");
        final Client client = new Client(name, connection, history, timeline);
        startClient(client, connection, random -> switch (random.nextInt(8)) {
            // A client keeps its space during an outage, so that the next leader could grant it again.
            case 0 -> client.audit() && client.release(extentManager);
            case 1, 2 -> client.audit();
            default -> client.reserve(extentManager, 1 + random.nextInt(2));
        });
    }

    private void startClient(
            final Client client, final Connection connection, final Predicate<SplittableRandom> request) {
        final SplittableRandom random = seeds.split();
        clients.add(client);
        threads.add(Thread.ofPlatform().daemon().name(client.name()).start(() -> {
            try (connection) {
                while (isRunning) {
                    connection.idle((request.test(random) ? 0L : RETRY_PAUSE_MS) + random.nextInt(MAX_PAUSE_MS));
                }
            }
        }));
    }

    private HttpsConnection https(final String role, final int timeoutMs) {
        return new HttpsConnection(cluster, role, timeoutMs, 0);
    }

    private Connection tls() {
        final Path files = cluster.clientFiles("operator");
        return new SdkConnection(new SessionContext()
                .channel(cluster.network().members().stream()
                        .map(member -> Network.hostName(member) + ":" + Network.TLS_PORT)
                        .collect(Collectors.joining(",", "tls:", "")))
                .tls(new TlsConnector(new TlsFiles(
                        files.resolve("ca.crt"), files.resolve("client.crt"), files.resolve("client.key")))));
    }

    private Connection aeron() {
        return new SdkConnection(new SessionContext()
                .channel("cluster:" + cluster.network().memberList())
                .aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(error -> timeline.log("Aeron client: " + error))
                .secretsFile(cluster.clientFiles("operator").resolve("secrets")));
    }
}
