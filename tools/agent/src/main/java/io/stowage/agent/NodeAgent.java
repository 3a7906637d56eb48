package io.stowage.agent;

import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.DiskFault;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.KernelRoots;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A storage node's agent: registers the node and its chunks, and sends keepalives with their measurements. Not
 * thread-safe.
 */
public final class NodeAgent implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodeAgent.class);

    /** How long planning waits for all disks together. A disk that responds later is planned then. */
    private static final long ANSWER_LIMIT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long PATHS_RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int POLLS_PER_KEEPALIVE = 10;
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * The longest idle sleep. It must be short, because the sleeps at both ends delay a network probe, which counts as
     * lost after a second.
     */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path dataDirectory;
    private final SitePlanner planner;
    private final List<ChunkAgent> chunks = new ArrayList<>();
    private @Nullable PathWatch paths;
    private long pathsTriedNs = System.nanoTime();
    private final NodePlan plan;
    private final AgentConnection connection;
    private final StateWriter writer;
    private final BackgroundCall<Optional<Reloaded>> planning = new BackgroundCall<>(failure -> {
        LOGGER.warn("reload failed, keeping the previous configuration: {}", failure.getMessage());
        return Optional.empty();
    });
    private AgentSettings settings;
    private @Nullable Supplier<AgentSettings> requestedSettings;
    private boolean isPlanOutdated;
    private AgentState state;
    private @Nullable ChunkAgent networkReporter;
    private boolean isDisconnected;
    private boolean isSteady;
    private long polledNs;

    private record Reloaded(AgentSettings settings, List<ChunkSite> sites) {}

    private NodeAgent(
            final Path dataDirectory,
            final SitePlanner planner,
            final NodePlan plan,
            final AgentConnection connection) {
        this.dataDirectory = dataDirectory;
        state = plan.state();
        this.plan = plan;
        this.connection = connection;
        this.planner = planner;
        settings = plan.settings();
        writer = new StateWriter(dataDirectory, plan.loadError());
        writer.flush(state);
        paths = PathWatch.start(state.dataIp(), state.takenPorts());
    }

    /** Plans the node's chunks and creates the agent. It connects, and keeps retrying, as {@link #poll} is called. */
    public static NodeAgent start(
            final AgentSettings settings, final Path dataDirectory, final AgentConnection connection) {
        final SitePlanner planner =
                new SitePlanner(new FileSystemProbe(KernelRoots.live(), ANSWER_LIMIT_NS), dataDirectory);
        final NodePlan plan = NodePlan.make(settings, dataDirectory, planner, connection);
        final NodeAgent agent = new NodeAgent(dataDirectory, planner, plan, connection);
        plan.state().sites().forEach(site -> agent.chunks.add(agent.chunk(site)));
        agent.warnOfUnusedStatements();
        final Path hostConfiguration = settings.mounts().configuration();
        if (!Files.isDirectory(hostConfiguration)) {
            LOGGER.warn(
                    "there is no directory {}, so the host's fstab and mount units are unknown; check agent.host-root",
                    hostConfiguration);
        }
        return agent;
    }

    /** Returns whether an agent has served chunks from a data directory before. */
    public static boolean hasChunks(final Path dataDirectory) {
        return !AgentState.load(dataDirectory).sites().isEmpty();
    }

    private ChunkAgent chunk(final ChunkSite site) {
        final List<Supplier<SessionContext>> channels = connection.chunkChannels().get().stream()
                .<Supplier<SessionContext>>map(
                        channel -> () -> connection.sessions().get().channel(channel))
                .toList();
        final ChunkAgent chunk = new ChunkAgent(site, plan, channels, this);
        chunk.statements(settings.space());
        return chunk;
    }

    private void warnOfUnusedStatements() {
        for (final Path path : settings.space().unused(state.sites())) {
            LOGGER.warn("agent.shared-space or agent.separate-space names {}, but no chunk is at or below it", path);
        }
    }

    /** Runs one iteration of the agent's loop, and returns the amount of work done; 0 if idle. */
    public int poll() {
        final int probes = paths == null ? 0 : paths.poll();
        final long nowNs = System.nanoTime();
        // Polling every socket is most of an idle agent's cost, so connected chunks are polled only as often as they
        // need.
        if (isSteady
                && nowNs - polledNs
                        < Math.min(plan.keepAliveIntervalNs() / POLLS_PER_KEEPALIVE, 2 * LONGEST_PAUSE_NS)) {
            return probes;
        }
        polledNs = nowNs;
        if (paths == null && nowNs - pathsTriedNs > PATHS_RETRY_NS) {
            pathsTriedNs = nowNs;
            if (PathWatch.canStart(state.dataIp(), state.takenPorts())) {
                LOGGER.info("starting network probing from {}", state.dataIp());
                paths = PathWatch.start(state.dataIp(), state.takenPorts());
            }
        }
        final int work = pollChunks();
        isSteady = isSettled() && chunks.stream().noneMatch(chunk -> chunk.isDisconnected() && !chunk.isStopped());
        return isSteady ? probes : probes + work;
    }

    private int pollChunks() {
        int work = 0;
        chooseNetworkReporter();
        pollPlanning();
        if (!planning.isPending()) {
            chunks.replaceAll(chunk -> chunk.isReplaced() ? successor(chunk) : chunk);
        }
        boolean mayRegister = true;
        for (final ChunkAgent chunk : chunks) {
            work += chunk.poll(mayRegister);
            // Register chunks one at a time, so that their IDs follow the order of their ports.
            mayRegister &=
                    chunk.chunk() != 0 || chunk.isStopped() || !chunk.problem().isEmpty();
        }
        if (isRenamed() && chunks.stream().anyMatch(ChunkAgent::isUncontested)) {
            state = state.withNodeName(plan.nodeName());
        }
        writer.poll(state);
        logConnectionChange();
        return work;
    }

    /**
     * Returns how long to sleep after an idle poll: briefly while any chunk is connecting or reconnecting, and
     * otherwise a tenth of the keepalive interval, clamped to between 5 and 100 ms.
     */
    public long pauseNs() {
        return isSteady
                ? Math.clamp(plan.keepAliveIntervalNs() / POLLS_PER_KEEPALIVE, SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS)
                : SHORTEST_PAUSE_NS;
    }

    /**
     * Reads the configured chunk directories on a worker, and applies them in a later poll. Unchanged chunks keep their sessions. An invalid
     * configuration is logged and ignored.
     */
    public void reload(final Supplier<AgentSettings> configuration) {
        requestedSettings = configuration;
        planAgain();
    }

    /** Matches the disks to the chunks again. */
    void planAgain() {
        isPlanOutdated = true;
    }

    private void pollPlanning() {
        Objects.requireNonNullElse(planning.take(), Optional.<Reloaded>empty()).ifPresent(this::apply);
        if (!isPlanOutdated || planning.isPending()) {
            return;
        }
        final AgentState before = state;
        final AgentSettings current = settings;
        final Supplier<AgentSettings> requested = requestedSettings;
        requestedSettings = null;
        isPlanOutdated = false;
        planning.start(System.nanoTime(), () -> {
            final AgentSettings next = requested == null ? current : requested.get();
            final NamedDirectories named = next.directories();
            return Optional.of(new Reloaded(
                    next,
                    named.isEmpty()
                            ? planner.extend(before, next.chunkCount(), plan.firstPort())
                            : named.sites(planner, before, plan.firstPort())));
        });
    }

    private void apply(final Reloaded next) {
        settings = next.settings();
        final Set<Integer> knownPorts = state.takenPorts();
        final List<ChunkAgent> dropped = new ArrayList<>(chunks);
        chunks.clear();
        for (final ChunkSite site : next.sites()) {
            final ChunkAgent agent = dropped.stream()
                    .filter(chunk -> chunk.site().port() == site.port()
                            && chunk.site().directory().equals(site.directory())
                            && chunk.site().tier() == site.tier())
                    .findFirst()
                    .orElseGet(() -> chunk(site));
            agent.statements(settings.space());
            dropped.remove(agent);
            chunks.add(agent);
            if (paths != null && !knownPorts.contains(site.port())) {
                paths.answerAt(site.port());
            }
        }
        state = state.with(chunks.stream().map(ChunkAgent::site).toList());
        warnOfUnusedStatements();
        for (final ChunkAgent chunk : dropped) {
            LOGGER.info(
                    "chunk {} is no longer served at {}",
                    chunk.chunk(),
                    chunk.site().directory());
            chunk.close();
        }
        LOGGER.info(
                "reloaded: {} chunks{}",
                chunks.size(),
                settings.areDirectoriesExplicit() ? "; --chunk-dir overrides agent.chunk-directories" : "");
    }

    /**
     * Chooses the chunk that reports the node's network measurements: the first that has its disk and is not stopped.
     */
    private void chooseNetworkReporter() {
        final ChunkAgent first = chunks.stream()
                .filter(chunk -> !chunk.isGone() && !chunk.isStopped())
                .findFirst()
                .orElse(null);
        if (paths != null && first != null && first != networkReporter) {
            if (networkReporter != null) {
                networkReporter.reportNetworkFrom(null);
            }
            networkReporter = first;
            first.reportNetworkFrom(paths);
            paths.refreshPeersNow();
        }
    }

    /** Creates a new chunk, with a new port, on the empty disk that replaced another chunk's disk. */
    private ChunkAgent successor(final ChunkAgent gone) {
        final ChunkSite before = gone.site();
        final ChunkSite site = new ChunkSite(
                        SitePlanner.nextPort(state.takenPorts(), plan.firstPort(), 0),
                        before.directory(),
                        0,
                        0,
                        before.mountPoint())
                .withTier(before.tier());
        LOGGER.info(
                "a new chunk on port {}: {} is on an empty disk, and chunk {} on port {} was on another",
                site.port(),
                site.directory(),
                gone.chunk(),
                before.port());
        state = state.with(state.sites().stream()
                .map(one -> one.port() == before.port() ? site : one)
                .toList());
        if (paths != null) {
            paths.answerAt(site.port());
        }
        gone.close();
        return chunk(site);
    }

    /** Logs the loss and recovery of the server connection, once for all chunks. */
    private void logConnectionChange() {
        final boolean isAnyDisconnected = chunks.stream().anyMatch(ChunkAgent::isDisconnected);
        if (isAnyDisconnected != isDisconnected) {
            isDisconnected = isAnyDisconnected;
            if (isDisconnected) {
                LOGGER.warn("the connection to {} is lost; reconnecting", connection.serverName());
            } else {
                LOGGER.info("connected to {} again", connection.serverName());
            }
        }
    }

    public String dataIp() {
        return state.dataIp();
    }

    public List<ChunkAgent> chunks() {
        return chunks;
    }

    /** Returns whether every chunk has had a keepalive acknowledged, has been stopped, or has no disk. */
    public boolean isSettled() {
        return chunks.stream().allMatch(chunk -> chunk.isAcknowledged() || chunk.isStopped() || chunk.isGone());
    }

    /** Returns whether the server has acknowledged a running chunk, and no other is connecting or reconnecting. */
    public boolean isReady() {
        return isSteady && chunks.stream().anyMatch(chunk -> chunk.isAcknowledged() && !chunk.isStopped());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(chunks);
        CloseHelper.quietClose(paths);
        writer.flush(state);
    }

    void addLinkSpeed(final ChunkMeasurement measurement) {
        if (paths != null) {
            paths.addLinkSpeed(measurement);
        }
    }

    /**
     * Returns whether an identity file is that of a chunk which this node served, and no longer does. After a reinstallation,
     * the state has no record of that chunk.
     */
    boolean isFormerChunk(final ChunkIdentity identity) {
        return identity.ip().equals(state.dataIp())
                && (state.formerPorts().contains(identity.port())
                        || state.sites().stream().noneMatch(site -> site.chunk() == identity.chunk()));
    }

    /** Returns whether a chunk that has never been in service may register. */
    boolean mayCreate(final ChunkSite site) {
        return !mayBeClone() && writer.hasSaved(site.port());
    }

    /** Returns whether the state may be another machine's, whose disks this agent must not declare lost or replace. */
    boolean mayBeClone() {
        return isRenamed() || chunks.stream().anyMatch(ChunkAgent::wasTakenBack);
    }

    private boolean isRenamed() {
        return !state.nodeName().equals(plan.nodeName());
    }

    Fault cloneFault() {
        return new Fault(
                DiskFault.DUPLICATE,
                plan.nodeName() + " has the agent.json of " + state.nodeName()
                        + (isRenamed()
                                ? "; if it was only renamed, start it with its former --node-name"
                                : ", another running machine"));
    }

    Fault stateFault() {
        return writer.fault();
    }

    /** Returns whether another agent has started from the same data directory. Blocks, and may be called on any thread. */
    boolean hasSuccessor() {
        try {
            return AgentState.load(dataDirectory).incarnation() > plan.state().incarnation();
        } catch (final AgentException unreadable) {
            return false;
        }
    }

    void onChange(final ChunkSite changed) {
        state = state.with(state.sites().stream()
                .map(site -> site.port() == changed.port() ? changed : site)
                .toList());
    }
}
