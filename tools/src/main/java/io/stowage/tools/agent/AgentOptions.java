package io.stowage.tools.agent;

import io.stowage.agent.AgentConnection;
import io.stowage.agent.AgentSettings;
import io.stowage.agent.ExpectedMounts;
import io.stowage.agent.NodeAgent;
import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.KernelRoots;
import io.stowage.server.config.Key;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.tls.TlsEndpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A picocli mixin with the options for registering a node and its chunks. */
public final class AgentOptions {
    private static final long SECRET_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @Option(
            names = "--chunks",
            paramLabel = "N",
            description =
                    "Let the agent choose this many directories on this machine's local disks. Default in a trial: 3.")
    private @Nullable Integer chunks;

    @Option(names = "--chunk-dir", paramLabel = "DIR", description = "Directory of a chunk. Repeatable.")
    private List<Path> chunkDirectories = List.of();

    @Option(
            names = "--performance-dir",
            paramLabel = "DIR",
            description =
                    "Directory of a chunk of the PERFORMANCE tier. Repeatable. With it, name the others with --chunk-dir.")
    private List<Path> performanceDirectories = List.of();

    @Option(names = "--first-port", paramLabel = "PORT", description = "Port of the first chunk. Default: 10201.")
    private @Nullable Integer firstPort;

    @Option(
            names = "--data-ip",
            paramLabel = "IP",
            description =
                    "Data IP of this node. Default: the previous one; on first start, the one that reaches the server.")
    private @Nullable String dataIp;

    @Option(names = "--node-name", paramLabel = "NAME", description = "Name of this node. Default: the host name.")
    private @Nullable String nodeName;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Zone of this node. Default: not known.")
    private @Nullable String zone;

    @Option(names = "--rack", paramLabel = "RACK", description = "Rack of this node. Default: not known.")
    private @Nullable String rack;

    @Option(names = "--brick", paramLabel = "BRICK", description = "Chassis of this node. Default: none.")
    private @Nullable String brick;

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "Storage pool of the chunks. Default: the default pool.")
    private @Nullable String pool;

    public AgentOptions() {}

    /** Starts an agent with these options applied over the configuration. */
    public NodeAgent start(final Settings configuration, final Path directory, final ServerConnection connection) {
        // Each new session rereads the secrets file. If its disk hangs, the last secret is used.
        final FileSystemProbe files = new FileSystemProbe(KernelRoots.live(), SECRET_LIMIT_NS);
        final AtomicReference<byte[]> last = new AtomicReference<>(connection.secret(Role.CHUNK));
        final Supplier<byte[]> secret =
                () -> files.ask("secrets", () -> last.updateAndGet(_ -> connection.secret(Role.CHUNK)))
                        .orElse(Objects.requireNonNull(last.get()));
        return NodeAgent.start(
                over(configuration),
                directory,
                new AgentConnection(
                        connection.serverName(),
                        connection.serverHosts(),
                        () -> listenerHosts(configuration),
                        connection::chunkChannels,
                        () -> connection.newSession(Role.CHUNK).secretSupplier(secret)));
    }

    AgentSettings over(final Settings configuration) {
        final Map<Key, @Nullable String> values = new EnumMap<>(Key.class);
        values.put(Key.AGENT_CHUNKS, chunks == null ? null : chunks.toString());
        values.put(Key.AGENT_FIRST_PORT, firstPort == null ? null : firstPort.toString());
        values.put(Key.AGENT_DATA_IP, dataIp);
        values.put(Key.AGENT_NODE_NAME, nodeName);
        values.put(Key.AGENT_ZONE, zone);
        values.put(Key.AGENT_RACK, rack);
        values.put(Key.AGENT_BRICK, brick);
        values.put(Key.AGENT_POOL, pool);
        final Settings settings = configuration.with(values);
        return new AgentSettings(
                new AgentSettings.Node(
                        settings.string(Key.AGENT_NODE_NAME),
                        settings.string(Key.AGENT_DATA_IP),
                        settings.string(Key.AGENT_ZONE),
                        settings.string(Key.AGENT_RACK),
                        settings.string(Key.AGENT_BRICK),
                        settings.string(Key.AGENT_POOL)),
                settings.count(Key.AGENT_FIRST_PORT),
                settings.nanos(Key.AGENT_KEEP_ALIVE_INTERVAL),
                settings.count(Key.AGENT_CHUNKS),
                chunks != null,
                directories(chunkDirectories, settings, Key.AGENT_CHUNK_DIRECTORIES),
                directories(performanceDirectories, settings, Key.AGENT_PERFORMANCE_DIRECTORIES),
                !chunkDirectories.isEmpty(),
                settings.isTrue(Key.AGENT_WRITE_PROBE),
                new ExpectedMounts(
                        Path.of("/").resolve(settings.string(Key.AGENT_HOST_ROOT)),
                        settings.isTrue(Key.AGENT_REQUIRE_MOUNT_POINTS)),
                SpaceSettings.read(settings),
                settings.isTrue(Key.TRIAL_ENABLED));
    }

    /** Returns whether the operator has named the chunks' directories, or has left their choice to the agent. */
    boolean definesChunks(final Settings configuration) {
        final AgentSettings settings = over(configuration);
        return !settings.chunkDirectories().isEmpty()
                || !settings.performanceDirectories().isEmpty()
                || settings.isChunkCountExplicit()
                || configuration.isSet(Key.AGENT_CHUNKS)
                || settings.isTrial();
    }

    /** A server on this machine shares the agent's configuration. */
    private static List<String> listenerHosts(final Settings server) {
        final List<String> hosts = new ArrayList<>();
        if (!server.string(Key.TLS_ENDPOINT).isEmpty()) {
            hosts.add(TlsEndpoint.parse(server.string(Key.TLS_ENDPOINT)).host());
        }
        if (!server.string(Key.SERVER_ENDPOINT).isEmpty()) {
            hosts.add(UdpEndpoint.parse(server.string(Key.SERVER_ENDPOINT)).host());
        }
        return hosts;
    }

    private static List<Path> directories(final List<Path> given, final Settings settings, final Key key) {
        return given.isEmpty() ? settings.list(key).stream().map(Path::of).toList() : given;
    }
}
