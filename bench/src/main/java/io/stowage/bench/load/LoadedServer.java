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
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/** An in-process standalone server with a journal, and a factory for the benchmark's sessions with it. */
final class LoadedServer implements AutoCloseable {
    /**
     * The connect, session and driver timeout. It is long, because clients and server are not polled while another
     * system is measured.
     */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(120);

    private static final double FILL_SHARE = 0.5;

    /** Snapshots are off, because they replay the journal on another thread, which would take the client's core. */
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

    /** Starts a server whose event loop and media driver run on the thread that calls {@link #doWork}. */
    static LoadedServer invoked(final Path directory, final Limits limits, final IdleStrategyKind idle) {
        return new LoadedServer(directory, limits, idle, true, context -> {});
    }

    /** Starts a server with its default threads: one for the event loop and one for the media driver. */
    static LoadedServer threaded(final Path directory, final Limits limits, final IdleStrategyKind idle) {
        return new LoadedServer(directory, limits, idle, false, context -> {});
    }

    /** Starts a threaded server that also listens for Aeron UDP and TLS on loopback. */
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

    /** Starts a threaded server that syncs its journal before it replies. */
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

    /** Runs one duty cycle of a server in invoker mode. Throws if the server has stopped. */
    int doWork() {
        final int work = Objects.requireNonNull(invoker).invoke();
        requireRunning();
        return work;
    }

    /** Throws if the server has stopped. */
    void requireRunning() {
        if (!server.isRunning()) {
            throw new BenchException("the server stopped: " + server.failure());
        }
    }

    StandaloneServer.Context context() {
        return server.context();
    }

    /**
     * Registers the chunks that {@code shape} describes, reserves half of their capacity, and returns their ids.
     * Another thread must be running the server.
     */
    int[] build(final Aeron aeron, final FleetShape shape) {
        try (StowageClient operator = StowageClient.connect(session(aeron, Role.OPERATOR, 0))) {
            return new BenchFleet(new SessionCommander(operator, server.clusterId(), idle.create()))
                    .build(shape, FILL_SHARE);
        }
    }

    /** Registers an extent manager with id {@code em}. Another thread must be running the server. */
    void addExtentManager(final Aeron aeron, final int em) {
        try (StowageClient operator = StowageClient.connect(session(aeron, Role.OPERATOR, 0))) {
            final SessionCommander commander = new SessionCommander(operator, server.clusterId(), idle.create());
            commander.require(commander.connectEm(new BenchFleet(commander).as(em)));
        }
    }

    /** Opens the measured extent manager's session. Another thread must be running the server. */
    StowageClient connectExtentManager(final Aeron aeron) {
        return StowageClient.connect(session(aeron, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM));
    }

    /**
     * Returns the measured extent manager's load generator. The health check must throw if the other end has failed.
     */
    Traffic traffic(final Link link, final Runnable healthCheck) {
        return new Traffic(
                link,
                new Frames(server.clusterId(), Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM),
                idle.create(),
                healthCheck);
    }

    /** Connects an Aeron client to this server's media driver. */
    Aeron connectAeron() {
        return connectAeron(context().media().aeronDirectoryName());
    }

    /** Connects an Aeron client whose conductor runs on the polling thread. */
    static Aeron connectAeron(final String directory) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(directory)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(LIVENESS_NS))
                .useConductorAgentInvoker(true)
                .errorHandler(thrownByTheCall -> {}));
    }

    /** Returns the length of the log. Valid after {@link #close}. */
    long logBytes() {
        return Objects.requireNonNull(server.summary()).position();
    }

    /** Closes the server. In invoker mode, the invoking thread must have stopped. */
    @Override
    public void close() {
        server.close();
    }

    /** Returns the settings for a session with this server. */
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
