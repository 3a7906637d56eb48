package io.stowage.tools;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.StopLock;
import io.stowage.codecs.Role;
import io.stowage.common.connect.ServerConnection;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** An in-process standalone server, with methods that run commands against it over shared memory. */
public final class TestServer implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Path directory;
    private final StandaloneServer server;

    private TestServer(final Path directory, final StandaloneServer server) {
        this.directory = directory;
        this.server = server;
    }

    /** Starts a server on a free loopback UDP port, with generous timeouts. */
    public static TestServer launch(final Path directory) {
        return launch(directory, UpgradePolicy.AUTO);
    }

    /** Starts a server on a journal as version 0.1 writes it, and holds that feature level. */
    static TestServer launchAtLevel1(final Path directory) throws IOException {
        ScenarioJournal.write(directory, "{\"tick\":1}\n");
        return launch(directory, UpgradePolicy.HOLD);
    }

    public static TestServer launch(final Path directory, final UpgradePolicy policy) {
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(directory)
                .upgradePolicy(policy)
                .limits(Limits.small())
                .idleStrategy(IdleStrategyKind.BACKOFF)
                .endpoint("localhost:0");
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(60));
        context.sessions()
                // At startup the media driver allocates counters for the maximum number of sessions: 80 MiB by default.
                .maxSessions(256)
                .sessionTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                .handshakeTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        return new TestServer(directory, StandaloneServer.launch(context));
    }

    /** Registers nodes n1 to n3 in racks r1 to r3 of zone z1, each with one healthy 1 TiB chunk. */
    public TestServer withThreeNodes() {
        final StringBuilder scenario = new StringBuilder();
        for (int n = 1; n <= 3; n++) {
            final String chunk = """
                    {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
                    {"command":"registerChunk","ip":"10.0.0.@","port":10201}
                    {"expect":{"result":"OK","chunk":@}}
                    {"command":"keepAlive","chunk":@,"incarnation":1,"fence":"none",\
                    "tiers":{"CAPACITY":{"total":1099511627776}}}
                    {"expect":{"result":"OK","health":"HEALTHY"}}
                    """;
            scenario.append(chunk.replace("@", Integer.toString(n)));
        }
        runWithInput(scenario.toString(), "scenario", "-", "--connect", "ipc").text();
        return this;
    }

    public Cli.Result run(final String... args) {
        return runWithInput("", args);
    }

    Cli.Result runWithInput(final String input, final String... args) {
        final Stream<String> commonOptions = args[0].equals("journal")
                ? Stream.of(directory.toString())
                : Stream.of("--dir", directory.toString(), "--timeout", "60");
        return Cli.runWithInput(
                input, Stream.concat(Stream.of(args), commonOptions).toArray(String[]::new));
    }

    public BackgroundCommand start(final String... args) {
        return new BackgroundCommand(
                Stream.concat(Stream.of(args), Stream.of("--dir", directory.toString(), "--timeout", "60"))
                        .toArray(String[]::new));
    }

    ServerConnection connect() {
        return ServerConnection.of(server, TIMEOUT_NS);
    }

    <T> T operate(final Function<BlockingOperator, T> requests) {
        try (ServerConnection connection = connect();
                BlockingOperator operator =
                        BlockingOperator.connect(connection.newSession(Role.OPERATOR), TIMEOUT_NS)) {
            return requests.apply(operator);
        }
    }

    Optional<StopLock> stopLock() {
        return operate(operator -> operator.safety().stopLock());
    }

    List<String> nodesInMaintenance() {
        return operate(BlockingOperator::nodes).stream()
                .filter(NodeRow::maintenance)
                .map(NodeRow::name)
                .toList();
    }

    /** Returns the server's UDP endpoint, such as {@code 127.0.0.1:40123}. */
    public String endpoint() {
        return Objects.requireNonNull(server.endpoint());
    }

    public String clusterId() {
        return server.clusterId().toString();
    }

    @Override
    public void close() {
        server.close();
    }
}
