package io.stowage.system.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A conformance test for an extent manager in any language: a lost chunk, a corrected rack layout, a drain and a
 * failover. The cluster has three members with secrets and TLS, and nine nodes with one chunk each. Each step is
 * verified from the extent manager's reports to the server.
 */
public final class ExtentManagerTrial implements AutoCloseable {
    /** The extent manager has to allocate this many thick extents of three replicas in the CAPACITY tier, and keep them. */
    public static final int EXTENTS = 12;

    private static final int NODES = 9;
    private static final int RACKS = 3;
    private static final long STEP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(150);

    private final MemberFleet fleet;
    private final Path log;
    private final HttpClient http;
    private @Nullable Process manager;
    private int member;

    /** Starts the cluster, waits for the newest feature level, and registers the chunks. */
    public ExtentManagerTrial(final Path scratch) {
        log = scratch.resolve("extent-manager.log");
        fleet = MemberFleet.secure(Program.current(), scratch.resolve("cluster"), "cluster.election-timeout=3s");
        try {
            http = HttpClient.newBuilder()
                    .sslContext(new TlsFiles(ca(), null, null).read())
                    .version(HttpClient.Version.HTTP_1_1)
                    .build();
            fleet.awaitCaughtUp();
            fleet.awaitFeatureLevel(true);
            registerChunks();
        } catch (final RuntimeException | AssertionError failure) {
            fleet.close();
            throw failure;
        }
    }

    /** Returns the members' TLS endpoints, as {@code localhost:PORT}. */
    public List<String> members() {
        return IntStream.range(0, MemberFleet.MEMBERS)
                .mapToObj(each -> "localhost:" + fleet.tlsPort(each))
                .toList();
    }

    public MemberFleet fleet() {
        return fleet;
    }

    public Path ca() {
        return fleet.root().resolve("clients/extent-manager/ca.crt");
    }

    /** Returns a secrets file with only the extent managers' secret. */
    public Path secrets() {
        return fleet.root().resolve("clients/extent-manager/secrets");
    }

    /**
     * Starts {@code program} as the extent manager, and checks that it handles a lost chunk, a corrected rack layout, a
     * drain and a failover.
     */
    public void run(final Subprocess program) {
        start(program);
        loseChunk();
        correctRacks();
        drain();
        killLeader();
    }

    /**
     * Starts {@code program} as the extent manager, after killing any earlier one, and waits until the server counts
     * all its expected segments.
     */
    public void start(final Subprocess program) {
        launch(program);
        await("all extents are reported", this::hasAllSegments);
    }

    /** Starts {@code program} as the extent manager, after killing any earlier one. */
    public Process launch(final Subprocess program) {
        stopManager();
        try {
            manager = program.appendOutputTo(log).start();
            return manager;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reports the disk of a chunk with segments as gone, and waits until they are rebuilt. Returns the chunk's ID. */
    public int loseChunk() {
        return lose(fullest(1));
    }

    /** Moves the nodes from one rack into three, and waits until every extent has a replica in each rack. */
    public void correctRacks() {
        for (int node = 1; node <= NODES; node++) {
            send(
                    Role.OPERATOR,
                    "{'command':'moveNode','node':%d,'zone':'z','rack':'r%d'}".formatted(node, node % RACKS));
        }
        await("every extent is in three racks", this::isSpread);
    }

    /**
     * Drains a chunk, waits until it is empty and every extent is in three racks, and removes it. Returns the chunk's
     * ID.
     */
    public int drain() {
        final int chunk = fullest(2);
        send(Role.OPERATOR, "{'command':'removeChunk','chunk':%d}".formatted(chunk));
        await("chunk " + chunk + " is drained", () -> segments()[chunk] == 0 && isSpread());
        await(
                "chunk " + chunk + " is removed",
                () -> isOk(post(Role.OPERATOR, "{'command':'completeRemoval','chunk':%d}".formatted(chunk))));
        return chunk;
    }

    /**
     * Kills the leader, reports a chunk's disk as gone, and waits until its segments are rebuilt through the new
     * leader. Returns the chunk's ID.
     */
    public int killLeader() {
        final int chunk = fullest(0);
        // Only the leader serves requests, so it is the member that was queried last.
        fleet.process(member).kill();
        lose(chunk);
        await("every extent is in three racks again", this::isSpread);
        return chunk;
    }

    /**
     * Posts a JSON request to the leader and returns the response, retrying after redirects and temporary failures.
     * Single quotes in the request are replaced with double quotes.
     */
    public JsonNode post(final Role role, final String request) {
        return exchange(role, "/v1", request.replace('\'', '"'));
    }

    /** Sends a GET request to the leader, with the same retries as {@link #post}. */
    public JsonNode get(final Role role, final String path) {
        return exchange(role, path, "");
    }

    private JsonNode exchange(final Role role, final String path, final String body) {
        final long deadlineNs = System.nanoTime() + STEP_TIMEOUT_NS;
        while (true) {
            String failure;
            try {
                final HttpResponse<String> response = sendOnce(role, path, body);
                if (!List.of(307, 503, 504).contains(response.statusCode())) {
                    return JsonMapper.shared().readTree(response.body());
                }
                failure = response.body();
            } catch (final IOException unreachable) {
                failure = unreachable.toString();
            }
            assertThat(System.nanoTime() - deadlineNs)
                    .as("%s %s: %s", path, body, failure)
                    .isNegative();
            member = (member + 1) % MemberFleet.MEMBERS;
            pause();
        }
    }

    /** Waits for a condition. Fails after a timeout, or if the extent manager exits. */
    public void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + STEP_TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (manager == null || !manager.isAlive() || System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("expected: " + what + "\nsegments: "
                        + IntStream.of(segments()).skip(1).boxed().toList() + "\n"
                        + post(Role.OPERATOR, "{'command':'spread'}") + "\n" + output());
            }
            pause();
        }
    }

    /** Returns the extent manager's output so far. */
    public String output() {
        try {
            return Files.readString(log);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        stopManager();
        http.shutdownNow();
        fleet.close();
    }

    /**
     * Registers the nodes and chunks, with timeouts so long that one keepalive keeps a chunk healthy for the whole
     * test.
     */
    private void registerChunks() {
        send(Role.OPERATOR, "{'command':'setConfig','key':'RECOVER_DELAY_MS','value':3600000}");
        send(Role.OPERATOR, "{'command':'setConfig','key':'CHUNK_SESSION_TIMEOUT_MS','value':3600000}");
        send(Role.OPERATOR, "{'command':'setConfig','key':'TOPOLOGY_STABLE_MS','value':0}");
        for (int n = 1; n <= NODES; n++) {
            send(
                    Role.CHUNK,
                    "{'command':'registerNode','name':'n%d','dataIp':'10.0.0.%<d','zone':'z','rack':'r0'}"
                            .formatted(n));
            send(
                    Role.CHUNK,
                    "{'command':'registerChunk','ip':'10.0.0.%d','port':10201,'storedId':'WAIVED'}".formatted(n));
            send(
                    Role.CHUNK,
                    "{'command':'keepAlive','chunk':%d,'fence':-1,'tiers':{'CAPACITY':{'total':%d}}}"
                            .formatted(n, 1L << 40));
        }
    }

    private int lose(final int chunk) {
        send(Role.CHUNK, "{'command':'diskGone','ip':'10.0.0.%d','port':10201}".formatted(chunk));
        await("chunk " + chunk + " is rebuilt", () -> segments()[chunk] == 0 && hasAllSegments());
        return chunk;
    }

    /**
     * Returns the ID of the chunk with the most segments among those that {@link #correctRacks} assigns to
     * {@code rack}. Fails if they are all empty.
     */
    private int fullest(final int rack) {
        final int[] segments = segments();
        final int chunk = IntStream.rangeClosed(1, NODES)
                .filter(each -> each % RACKS == rack)
                .reduce((one, other) -> segments[other] > segments[one] ? other : one)
                .orElseThrow();
        assertThat(segments[chunk]).isPositive();
        return chunk;
    }

    private boolean hasAllSegments() {
        return IntStream.of(segments()).sum() == 3 * EXTENTS;
    }

    /** Returns whether both the spread report and the space report show every extent in three racks. */
    private boolean isSpread() {
        final JsonNode pool = post(Role.OPERATOR, "{'command':'spread'}").at("/rows/0");
        final int[] segments = segments();
        final int[] inRack = new int[RACKS];
        IntStream.rangeClosed(1, NODES).forEach(chunk -> inRack[chunk % RACKS] += segments[chunk]);
        return pool.path("known").asBoolean(false)
                && pool.at("/racks/two").asInt(0) == EXTENTS
                && IntStream.of(inRack).allMatch(count -> count == EXTENTS);
    }

    /** Returns the number of reported segments, indexed by chunk ID. */
    public int[] segments() {
        final int[] segments = new int[NODES + 1];
        for (final JsonNode row : post(Role.OPERATOR, "{'command':'space'}").get("rows")) {
            segments[row.get("chunk").asInt()] += row.get("segments").asInt();
        }
        return segments;
    }

    private void send(final Role role, final String request) {
        final JsonNode reply = post(role, request);
        assertThat(isOk(reply)).as("%s: %s", request, reply).isTrue();
    }

    private static boolean isOk(final JsonNode reply) {
        return reply.get("result").stringValue().equals("OK");
    }

    private HttpResponse<String> sendOnce(final Role role, final String path, final String body) throws IOException {
        final HttpRequest request = HttpRequest.newBuilder(
                        URI.create("https://" + members().get(member) + path))
                .header("Authorization", "Bearer " + HexFormat.of().formatHex(fleet.secret(role)))
                .timeout(Duration.ofSeconds(60))
                .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (final InterruptedException timedOut) {
            Thread.currentThread().interrupt();
            throw new AssertionError(timedOut);
        }
    }

    public void stopManager() {
        if (manager != null) {
            manager.destroyForcibly().onExit().join();
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
}
