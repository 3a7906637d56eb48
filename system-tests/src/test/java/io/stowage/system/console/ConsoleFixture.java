package io.stowage.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Json;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ServerTarget;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.Cli;
import io.stowage.tools.settings.ServerSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

/**
 * An in-process server for console tests, configured as {@code stowage serve} does and listening on free loopback
 * ports. Its nodes and chunks are simulated with scenario commands.
 */
final class ConsoleFixture implements AutoCloseable {
    static final long GIB = 1L << 30;
    static final int FIRST_PORT = 10_201;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(Long.getLong("tests.patience", 120));

    private final Path directory;
    private final StandaloneServer server;
    private final ServerConnection connection;
    private final BlockingOperator operator;
    private final ScenarioRunner runner;
    private final Map<Integer, Long> capacities = new HashMap<>();
    private int nodeCount;

    ConsoleFixture(final Path directory, final int maxChunks) {
        this.directory = directory;
        final Map<String, String> settings = new HashMap<>(Map.of(
                "server.endpoint", "localhost:0",
                "server.datagram-port", "none",
                "admin.endpoint", "127.0.0.1:0",
                "admin.host-names", "proxy, storage.example.org",
                "session.max-sessions", "16",
                "session.timeout", "10min",
                "media.term-bytes", "1MiB",
                "media.liveness-timeout", "60s",
                "limits.extent-managers", "8"));
        // A large fleet would take minutes to register with a server that sleeps between its commands.
        settings.put("server.idle", maxChunks > 1_000 ? "backoff" : "sleep");
        Stream.of("chunks", "nodes", "domains")
                .forEach(name -> settings.put("limits." + name, Integer.toString(maxChunks)));
        Stream.of("space-rows", "staged-rows", "reservation-rows")
                .forEach(name -> settings.put("limits." + name, Integer.toString(8 * maxChunks)));
        final StandaloneServer.Context context = ServerSettings.context(Settings.load(null, settings), directory);
        // The page must not depend on how many user accounts the test machine has.
        server = StandaloneServer.launch(context);
        connection = ServerConnection.of(server, TIMEOUT_NS);
        operator = BlockingOperator.connect(connection.newSession(Role.OPERATOR), TIMEOUT_NS);
        runner = new ScenarioRunner(new ServerTarget(operator));
    }

    static void await(final BooleanSupplier condition, final Supplier<String> failureMessage) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError(failureMessage.get());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    /** Returns the console's URL, such as {@code http://127.0.0.1:40123/}. */
    String url() {
        return Objects.requireNonNull(server.adminUrl()) + '/';
    }

    /** Sends a scenario command and returns the reply, even a refusal. {@code fields} alternates names and values. */
    synchronized JsonNode send(final String command, final Object... fields) {
        final Map<String, Object> line = new HashMap<>(Map.of("command", command));
        for (int i = 0; i < fields.length; i += 2) {
            line.put((String) fields[i], fields[i + 1]);
        }
        return Cli.parse(runner.runLine(Json.line(line)));
    }

    /** Sends a scenario command like {@link #send}, and asserts that it succeeds. */
    JsonNode sendChecked(final String command, final Object... fields) {
        final JsonNode reply = send(command, fields);
        assertThat(reply.get("result").asString()).as("%s", reply).isEqualTo("OK");
        return reply;
    }

    void set(final String key, final long value) {
        sendChecked("setConfig", "key", key, "value", value);
    }

    /**
     * Registers a node and its chunks. Nodes and chunks get consecutive IDs from 1, in the order in which they are
     * added.
     */
    synchronized void addNode(
            final String name, final String zone, final String rack, final int chunks, final long chunkBytes) {
        final String ip = ip(++nodeCount);
        sendChecked("registerNode", "name", name, "dataIp", ip, "zone", zone, "rack", rack);
        for (int i = 0; i < chunks; i++) {
            final int chunk = sendChecked("registerChunk", "ip", ip, "port", FIRST_PORT + i)
                    .get("chunk")
                    .intValue();
            capacities.put(chunk, chunkBytes);
            keepAlive(chunk);
        }
    }

    static String ip(final int node) {
        return "10.0." + node / 250 + '.' + (node % 250 + 1);
    }

    /** Sends a keepalive for every chunk, except those passed to {@link #stopKeepAlives}. */
    synchronized void keepAlive() {
        capacities.keySet().forEach(this::keepAlive);
    }

    synchronized void stopKeepAlives(final int chunk) {
        capacities.remove(chunk);
    }

    private void keepAlive(final int chunk) {
        sendChecked(
                "keepAlive",
                "chunk",
                chunk,
                "incarnation",
                1,
                "fence",
                "last",
                "tiers",
                Map.of("CAPACITY", Map.of("total", capacities.getOrDefault(chunk, 0L))));
    }

    SessionContext session(final Role role) {
        return connection.newSession(role);
    }

    /** Runs a {@code stowage} command against this server. */
    Cli.Result run(final String... words) {
        return Cli.run(Stream.concat(Stream.of(words), Stream.of("--dir", directory.toString()))
                .toArray(String[]::new));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(operator, connection, server);
    }
}
