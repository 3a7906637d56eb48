package io.stowage.server.standalone;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.admin.ServerCounters;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.datagram.DatagramAdapter;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.datagram.DatagramListener;
import io.stowage.server.datagram.RegistrationPacer;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.driver.EmbeddedDriver;
import io.stowage.server.driver.MediaFilesWatch;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.host.Host;
import io.stowage.server.host.MachineSetup;
import io.stowage.server.host.MemoryDirectory;
import io.stowage.server.ingress.AuditEntries;
import io.stowage.server.ingress.RequestAdapter;
import io.stowage.server.ingress.UnloggedKeepAlives;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalDurability;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalFailedException;
import io.stowage.server.lifecycle.ErrorRelay;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.lifecycle.VitalThreads;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.Origin;
import io.stowage.server.session.SessionAdapter;
import io.stowage.server.session.SessionEvents;
import io.stowage.server.session.SessionSupervisor;
import io.stowage.server.session.SessionTable;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.Retention;
import io.stowage.server.snapshot.SnapshotException;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.server.tls.ListenerHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and starts a standalone server on a {@link Host}. Steps that can fail quickly come first: port, directory,
 * state, media driver, sessions, thread.
 */
public final class ServerAssembly implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ServerAssembly.class);
    private static final long EXTERNAL_DRIVER_CHECK_INTERVAL_MS = 2_000;
    private static final long RESOLVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * How long to wait for the server thread to stop. It is long to avoid interrupting the thread, which would close
     * the journal's file channel.
     */
    private static final int THREAD_CLOSE_TIMEOUT_MS = 60_000;

    private final StandaloneServer.Context ctx;
    private final Host host;
    private final Journal journal;
    private final RecoveredState state;
    private final ServerCounters counters;
    private final @Nullable String endpoint;
    private final @Nullable DatagramListener datagramListener;
    private final ServerAgent agent;
    private final @Nullable AgentInvoker invoker;

    public ServerAssembly(final StandaloneServer.Context ctx, final Host host) {
        this.ctx = ctx;
        this.host = host;
        final UdpEndpoint configured = ctx.media().endpoint().isEmpty()
                ? null
                : UdpEndpoint.parse(ctx.media().endpoint());
        if (configured != null) {
            configured.requireFree();
        }
        final UdpEndpoint udp = configured == null
                ? null
                : configured.reachableWith(ctx.sessions().secrets());
        final ErrorRelay errors = host.errors();
        final HostStatus status = host.status();
        final JournalDirectoryLock lock = host.openDirectory();
        this.journal = host.keep(Journal.open(ctx.journal()
                .durablePosition(new SnapshotStore(ctx.directory()).newestPosition())
                .lock(lock)
                .errorHandler(errors)));
        snapshotIfDiskIsFull();
        host.openMonitoring();
        this.state = RecoveredState.open(ctx, journal, status, host.auditLog());
        host.keep(state.engine());
        new MachineSetup(ctx.machine()).lockMemory(state.engine());

        final EmbeddedDriver driver = ctx.media().useEmbeddedDriver()
                ? host.keep(EmbeddedDriver.launch(
                        ctx.media(), ctx.sessions(), errors, DatagramFilter.NONE, settings -> settings))
                : null;
        status.driver(driver);
        final AgentInvoker driverInvoker = driver == null ? null : driver.invoker();
        final Aeron aeron = host.keep(connect(ctx, driverInvoker, errors));

        if (driver == null) {
            host.keep(
                    MediaFilesWatch.start(ctx.media().aeronDirectoryName(), EXTERNAL_DRIVER_CHECK_INTERVAL_MS, errors));
        }
        this.counters = new ServerCounters(aeron);
        status.counters(counters);
        status.cluster(state.clusterId());
        final SessionTable table = new SessionTable();
        final long high = state.clusterId().getMostSignificantBits();
        final long low = state.clusterId().getLeastSignificantBits();
        final Engine engine = state.engine();
        ctx.sessions().access().attach(engine);
        final MemoryDirectory memory = new MemoryDirectory(ctx);
        engine.troublesOfHost(faults -> {
            host.authenticationMonitor().addFaults(faults);
            memory.addFault(faults);
        });
        final DatagramLink datagrams = udp == null || ctx.datagramPort() == StandaloneServer.Context.NO_DATAGRAMS
                ? null
                : new DatagramLink(ctx.limits());
        final SessionSupervisor supervisor = new SessionSupervisor(
                aeron,
                ctx.sessions(),
                table,
                new SessionEvents(high, low, ctx.maxCommandBytes(), engine::position),
                new SessionRecorder(state.entries(), counters, ctx.sessions().refusals(), datagrams),
                errors);
        final SessionAdapter sessions = new SessionAdapter(high, low, ctx.sessions(), table, supervisor);
        final Authorisation authorisation = new Authorisation(ctx.sessions().operatorMayActForOthers());
        final ReplyPublisher replies = new ReplyPublisher(table, supervisor, datagrams);
        final UnloggedKeepAlives keepAlives =
                new UnloggedKeepAlives(engine, replies, ctx.limits().chunks());
        final AuditEntries audit = new AuditEntries(engine, state.batch());
        final List<ServerAgent.Ingress> ingresses = new ArrayList<>();
        for (final String channel : channels(udp)) {
            final RequestAdapter adapter = new RequestAdapter(
                    new Origin(channel),
                    sessions,
                    supervisor,
                    authorisation,
                    high,
                    low,
                    ctx.maxCommandBytes(),
                    state.batch(),
                    state.log(),
                    keepAlives,
                    audit);
            ingresses.add(new ServerAgent.Ingress(subscribe(aeron, channel, adapter, udp), adapter));
        }
        this.endpoint = udp == null ? null : resolve(ctx, aeron, driverInvoker, udp, ingresses.getLast());
        final DatagramAdapter datagramAdapter = datagrams == null
                ? null
                : new DatagramAdapter(
                        datagrams,
                        authorisation,
                        high,
                        low,
                        ctx.maxCommandBytes(),
                        state.batch(),
                        state.log(),
                        keepAlives,
                        new RegistrationPacer(table::size, ctx.nanoClock()));
        final ServerAgent.Clients clients =
                new ServerAgent.Clients(ingresses, datagramAdapter, supervisor, keepAlives, replies);
        this.agent = new ServerAgent(ctx, aeron, driverInvoker, host, state, clients, counters);
        host.watchSecrets();
        this.invoker = ctx.useAgentInvoker() ? new AgentInvoker(errors, null, agent) : null;
        final ListenerHost.ChunkWay chunks = datagrams == null
                ? null
                : new ListenerHost.ChunkWay(
                        datagrams, new StandaloneDatagramHost(table, counters, ctx.maxCommandBytes()));
        this.datagramListener =
                chunks == null || udp == null ? null : openDatagramListener(ctx, udp, high, low, chunks, errors);
        if (datagramListener != null) {
            host.keep(datagramListener);
            status.overflowCount(datagramListener::overflowCount);
        }
        logStart(udp);
        // Runs after the snapshot schedule is closed: a scheduled snapshot at the final position would write the same
        // file.
        host.keep(this::summarise);
        host.scheduleSnapshots(
                new SnapshotMaker(ctx.directory(), ctx.limits())::make, this::journalPosition, failure -> {
                    journal.giveUp();
                    agent.end(failure);
                });
        host.supervise(invoker == null ? agent::progress : System::nanoTime, () -> invoker != null, failure -> {
            agent.end(failure);
            ctx.terminationHook().run();
        });
        run(errors);
        host.openTls(state.clusterId(), Protocol.IPC_CHANNEL, ListenerHost.Leadership.ALONE, chunks, null);
        status.endedBy(this::failure);
        status.leadsWhen(this::isRunning);
        status.waitsFor(this::notReadyReason);
        status.startsWhile(() -> false);
    }

    /**
     * Takes a snapshot and deletes the journal files that it covers if the disk is nearly full, because the server
     * would otherwise refuse to start. Does nothing if that would free no file, automatic snapshots are off, or the
     * journal has lost entries.
     */
    private void snapshotIfDiskIsFull() {
        final Limits limits = LimitsFile.read(ctx.directory());
        if (limits != null
                && !journal.lostSinceClose()
                && host.disk().isNearlyFull()
                && host.disk().reclaim() > 0
                && host.disk().wantsJournalSnapshot()) {
            try {
                new SnapshotMaker(ctx.directory(), limits).make(ReplayProgress.NONE);
                host.disk().reclaim();
            } catch (final SnapshotException e) {
                LOGGER.warn("no snapshot was taken to reclaim disk space: {}", e.getMessage());
            }
        }
    }

    private String notReadyReason() {
        return counters.get(ServerCounter.DISK_FULL) == 0
                ? ""
                : "free space on the journal's disk: commands are refused until there is some";
    }

    public UUID clusterId() {
        return state.clusterId();
    }

    public @Nullable String endpoint() {
        return endpoint;
    }

    /** Returns the port of the datagram listener, or -1 if there is none. */
    public int datagramPort() {
        return datagramListener == null ? StandaloneServer.Context.NO_DATAGRAMS : datagramListener.port();
    }

    public long journalPosition() {
        return counters.get(ServerCounter.JOURNAL_POSITION);
    }

    public boolean isRunning() {
        return !agent.hasEnded() && host.failure() == null;
    }

    public @Nullable Throwable failure() {
        final Throwable loopFailure = agent.failure();
        return loopFailure == null ? host.failure() : loopFailure;
    }

    public @Nullable AgentInvoker invoker() {
        return invoker;
    }

    @Override
    public void close() {
        host.close("server", () -> LOGGER.info("stopped: {}", host.summary()));
    }

    private void run(final ErrorHandler errors) {
        if (invoker != null) {
            host.keep(invoker);
            invoker.start();
        } else {
            final AgentRunner runner =
                    new AgentRunner(ctx.idleStrategySupplier().get(), errors, null, agent);
            host.keep(() -> runner.close(
                    THREAD_CLOSE_TIMEOUT_MS,
                    thread -> LOGGER.error("thread {} takes more than a minute to stop", thread.getName())));
            AgentRunner.startOnThread(runner, new VitalThreads(errors, host::isClosing));
        }
    }

    private void summarise() {
        final Engine engine = state.engine();
        host.summarise(engine);
        if (ctx.snapshots().isOn() && failure() == null) {
            writeFinalSnapshot(engine);
        }
    }

    /**
     * Flushes the journal, writes a final snapshot so that the next start has nothing to replay, and retires surplus
     * snapshots. A failed flush is thrown. A failed snapshot is only logged, because the journal still has all
     * commands.
     */
    private void writeFinalSnapshot(final Engine engine) {
        try {
            final SnapshotStore store = new SnapshotStore(ctx.directory());
            JournalDurability.force(ctx.directory(), store.newestPosition());
            store.publish(engine);
            new Retention(ctx.directory(), store, ctx.snapshots()).retireSnapshots();
        } catch (final JournalFailedException e) {
            journal.giveUp();
            throw e;
        } catch (final SnapshotException | JournalException e) {
            LOGGER.warn("no snapshot was taken at shutdown, so the next start replays the journal: {}", e.getMessage());
        }
    }

    private void logStart(final @Nullable UdpEndpoint udp) {
        LOGGER.info(
                "serving cluster {} at position {} from {} on aeron:ipc in {}{}",
                state.clusterId(),
                state.engine().position(),
                ctx.directory(),
                ctx.media().aeronDirectoryName(),
                endpoint == null ? "" : " and UDP " + endpoint);
        host.logSetup(LOGGER);
        if (udp != null && !udp.isLoopback() && ctx.sessions().acceptsRemoteWithoutTls()) {
            LOGGER.warn(UdpEndpoint.UNENCRYPTED_WARNING);
        }
        if (ctx.sessions().secrets().isEmpty()) {
            final String restriction = udp == null
                            || udp.host()
                                    .equals(UdpEndpoint.parse(ctx.media().endpoint())
                                            .host())
                    ? ""
                    : ", so that the server listens on " + udp.host() + " and not on "
                            + ctx.media().endpoint();
            LOGGER.warn(
                    "no secrets are configured: any local user is accepted in any role, and remote clients are"
                            + " refused{}; run 'stowage init --add-secrets'",
                    restriction);
        }
    }

    /** Supplies a standalone server's session IDs and log position to the datagram listener. */
    private record StandaloneDatagramHost(SessionTable table, ServerCounters counters, int maxCommandLength)
            implements DatagramHost {
        @Override
        public int member() {
            return STANDALONE;
        }

        @Override
        public boolean isServing() {
            return true;
        }

        @Override
        public long newSessionId() {
            return table.nextId();
        }

        @Override
        public long position() {
            return counters.get(ServerCounter.JOURNAL_POSITION);
        }
    }

    /**
     * Opens the datagram listener, or logs a warning and returns null. A port in use is not fatal, because chunks can
     * also connect through Aeron streams.
     */
    private static @Nullable DatagramListener openDatagramListener(
            final StandaloneServer.Context ctx,
            final UdpEndpoint udp,
            final long clusterHigh,
            final long clusterLow,
            final ListenerHost.ChunkWay chunks,
            final ErrorHandler errors) {
        final UdpEndpoint listenEndpoint = new UdpEndpoint(udp.host(), ctx.datagramPort());
        try {
            return DatagramListener.open(
                    listenEndpoint.address(),
                    ctx.sessions(),
                    clusterHigh,
                    clusterLow,
                    ctx.limits().chunks(),
                    chunks.link(),
                    chunks.host(),
                    errors);
        } catch (final IOException e) {
            LOGGER.warn(
                    "cannot listen for chunk datagrams on {}:{} ({}): free the port, or choose another with"
                            + " server.datagram-port",
                    listenEndpoint.host(),
                    listenEndpoint.port(),
                    e.getMessage());
            return null;
        }
    }

    private static List<String> channels(final @Nullable UdpEndpoint udp) {
        return udp == null ? List.of(Protocol.IPC_CHANNEL) : List.of(Protocol.IPC_CHANNEL, udp.channel());
    }

    private static Aeron connect(
            final StandaloneServer.Context ctx, final @Nullable AgentInvoker driverInvoker, final ErrorHandler errors) {
        final Aeron.Context aeronContext = new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(ctx.media().livenessTimeoutNs()))
                .useConductorAgentInvoker(true)
                .clientName("stowage-server")
                .errorHandler(errors);
        if (driverInvoker != null) {
            aeronContext.driverAgentInvoker(driverInvoker);
        }
        try {
            return Aeron.connect(aeronContext);
        } catch (final AeronException e) {
            throw new ServerException(
                    "no media driver answers in " + ctx.media().aeronDirectoryName() + " (" + e.getMessage()
                            + "); start one there, or use the server's embedded driver",
                    e);
        }
    }

    private static Subscription subscribe(
            final Aeron aeron, final String channel, final RequestAdapter adapter, final @Nullable UdpEndpoint udp) {
        try {
            return aeron.addSubscription(channel, Protocol.INGRESS_STREAM_ID, image -> {}, adapter::onImageLost);
        } catch (final AeronException e) {
            throw udp == null ? e : udp.notFree(e);
        }
    }

    private static String resolve(
            final StandaloneServer.Context ctx,
            final Aeron aeron,
            final @Nullable AgentInvoker driverInvoker,
            final UdpEndpoint udp,
            final ServerAgent.Ingress ingress) {
        if (udp.port() != 0) {
            return udp.host() + ':' + udp.port();
        }
        final long deadlineNs = ctx.nanoClock().nanoTime() + RESOLVE_TIMEOUT_NS;
        final IdleStrategy idle = IdleStrategyKind.BACKOFF.create();
        while (ctx.nanoClock().nanoTime() - deadlineNs < 0) {
            final String resolved = ingress.subscription().resolvedEndpoint();
            if (resolved != null) {
                return resolved;
            }
            idle.idle(aeron.conductorAgentInvoker().invoke() + (driverInvoker == null ? 0 : driverInvoker.invoke()));
        }
        throw new ServerException(
                "the media driver did not bind UDP " + udp.host() + " in time; start again, or specify a port");
    }
}
