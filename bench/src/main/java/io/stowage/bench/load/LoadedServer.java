package io.stowage.bench.load;

import io.aeron.Aeron;
import io.aeron.driver.ThreadingMode;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.Role;
import io.stowage.engine.Limits;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.StandaloneServer;
import io.stowage.server.config.Key;
import io.stowage.server.journal.SyncLevel;
import io.stowage.server.snapshot.SnapshotSettings;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** A standalone server with its journal, invoked by somebody else's thread, and the sessions of the benchmark with it. */
final class LoadedServer implements AutoCloseable {
    /** Whoever has no turn is silent for a slice of time; nobody may take that for death. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(120);

    private static final double FILL_SHARE = 0.5;

    /** A snapshot replays the journal on another thread: the processor that it would take is the client's here. */
    private static final SnapshotSettings NO_SNAPSHOTS = new SnapshotSettings(0, 1, Long.MAX_VALUE, 0);

    private final StandaloneServer server;
    private final @Nullable AgentInvoker invoker;
    private final IdleStrategyKind idle;

    private LoadedServer(
            final Path directory,
            final Limits limits,
            final IdleStrategyKind idle,
            final boolean isInvoked,
            final Consumer<StandaloneServer.Context> further) {
        this.idle = idle;
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(directory)
                .limits(limits)
                .endpoint("")
                .idleStrategy(idle)
                .snapshots(NO_SNAPSHOTS)
                .useAgentInvoker(isInvoked);
        context.media()
                .threadingMode(isInvoked ? ThreadingMode.INVOKER : ThreadingMode.SHARED)
                .livenessTimeoutNs(LIVENESS_NS);
        context.sessions().sessionTimeoutNs(LIVENESS_NS);
        context.journal().syncLevel(SyncLevel.PROCESS);
        further.accept(context);
        server = StandaloneServer.launch(context);
        invoker = server.invoker();
    }

    /** A server whose loop and media driver run on the thread that invokes it. */
    static LoadedServer invoked(final Path directory, final Limits limits, final IdleStrategyKind idle) {
        return new LoadedServer(directory, limits, idle, true, context -> {});
    }

    /** A server with threads of its own, as it is by default: one for the loop, one for the media driver. */
    static LoadedServer threaded(final Path directory, final Limits limits, final IdleStrategyKind idle) {
        return new LoadedServer(directory, limits, idle, false, context -> {});
    }

    /** The same, which also listens on loopback, for Aeron's UDP and for TLS. */
    static LoadedServer listening(
            final Path directory, final Limits limits, final IdleStrategyKind idle, final TlsFiles certificate) {
        return new LoadedServer(
                directory,
                limits,
                idle,
                false,
                context -> context.endpoint("localhost:0")
                        .config()
                        .set(Key.TLS_ENDPOINT, "localhost:0")
                        .set(Key.TLS_CERTIFICATE, String.valueOf(certificate.certificate()))
                        .set(Key.TLS_KEY, String.valueOf(certificate.key())));
    }

    /** A server with threads of its own that forces its journal before it answers. */
    static LoadedServer durable(final Path directory, final Limits limits, final IdleStrategyKind idle) {
        return new LoadedServer(
                directory, limits, idle, false, context -> context.journal().syncLevel(SyncLevel.BATCH));
    }

    String udpChannel() {
        return "aeron:udp?endpoint=" + server.endpoint();
    }

    String tlsChannel() {
        return "tls:localhost:" + server.tlsPort();
    }

    UUID clusterId() {
        return server.clusterId();
    }

    /** One step of an invoked server; ends the thread where the server has ended. */
    int doWork() {
        final int work = Objects.requireNonNull(invoker).invoke();
        requireRunning();
        return work;
    }

    /** Fails where the server has. */
    void requireRunning() {
        if (!server.isRunning()) {
            throw new BenchException("the server stopped: " + server.failure());
        }
    }

    StandaloneServer.Context context() {
        return server.context();
    }

    /** Registers and fills the fleet over a session of an operator, and gives back the chunks' ids. The server must have its turn. */
    int[] build(final Aeron aeron, final FleetShape shape) {
        try (StowageClient operator = StowageClient.connect(session(aeron, Role.OPERATOR, 0))) {
            return new BenchFleet(new SessionCommander(operator, server.clusterId(), idle.create()))
                    .build(shape, FILL_SHARE);
        }
    }

    /** Makes one more extent manager known. The server must have its turn. */
    void addExtentManager(final Aeron aeron, final int em) {
        try (StowageClient operator = StowageClient.connect(session(aeron, Role.OPERATOR, 0))) {
            final SessionCommander commander = new SessionCommander(operator, server.clusterId(), idle.create());
            commander.require(commander.connectEm(new BenchFleet(commander).as(em)));
        }
    }

    /** Opens the session of the extent manager that is measured. The server must have its turn. */
    StowageClient connectExtentManager(final Aeron aeron) {
        return StowageClient.connect(session(aeron, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM));
    }

    /** The commands of the extent manager that is measured, over a link; the check fails where the other end has. */
    Traffic traffic(final Link link, final Runnable healthCheck) {
        return new Traffic(
                link,
                new Frames(server.clusterId(), Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM),
                idle.create(),
                healthCheck);
    }

    /** An Aeron client of this server. */
    Aeron connectAeron() {
        return connectAeron(context().media().aeronDirectoryName());
    }

    /** An Aeron client whose conductor is invoked by whoever polls. */
    static Aeron connectAeron(final String directory) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(LIVENESS_NS))
                .useConductorAgentInvoker(true)
                .errorHandler(thrownByTheCall -> {}));
    }

    /** Bytes of the log, once closed. */
    long logBytes() {
        return Objects.requireNonNull(server.summary()).position();
    }

    /** To be called once the thread that invoked the server has ended. */
    @Override
    public void close() {
        server.close();
    }

    /** For a session with this server. */
    SessionContext session(final Aeron aeron, final Role role, final int sender) {
        return new SessionContext()
                .aeron(aeron)
                .clusterId(server.clusterId())
                .role(role)
                .senderId(sender)
                .incarnation(1)
                .connectTimeoutNs(LIVENESS_NS)
                .idleStrategy(idle.create());
    }
}
