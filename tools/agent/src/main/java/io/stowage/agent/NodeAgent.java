package io.stowage.agent;

import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.NodeProbe;
import io.stowage.probe.Reading;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * The file system timeout during startup. It is generous, because a booting machine is busy and no keepalive is due
     * yet. A hung disk delays the others by this long.
     */
    private static final long ANSWER_LIMIT_AT_START_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int POLLS_PER_KEEPALIVE = 10;
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * The longest idle sleep. It must be short, because the sleeps at both ends delay a network probe, which counts as
     * lost after a second.
     */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path dataDirectory;
    private final SitePlanner planner;
    private final SiteMeter meter;
    private final List<ChunkAgent> chunks = new ArrayList<>();
    private final @Nullable PathWatch paths;
    private final NodePlan plan;
    private final AgentConnection connection;
    private final ChunkDisks disks;
    private final DiskMeters diskMeters = new DiskMeters();
    private AgentState state;
    private @Nullable ChunkAgent networkReporter;
    private boolean isDisconnected;

    private NodeAgent(
            final Path dataDirectory,
            final FileSystemProbe probe,
            final NodePlan plan,
            final AgentConnection connection) {
        this.dataDirectory = dataDirectory;
        state = plan.state();
        this.plan = plan;
        this.connection = connection;
        disks = new ChunkDisks(probe, state.dataIp());
        planner = new SitePlanner(probe, dataDirectory);
        meter = new SiteMeter(probe);
        paths = PathWatch.start(state.dataIp(), state.takenPorts());
    }

    /** Plans the node's chunks and creates the agent. It connects, and keeps retrying, as {@link #poll} is called. */
    public static NodeAgent start(
            final AgentSettings settings, final Path dataDirectory, final AgentConnection connection) {
        final NodeProbe probe = new NodeProbe.Context().conclude();
        final NodeProbe startupProbe =
                new NodeProbe.Context().answerLimitNs(ANSWER_LIMIT_AT_START_NS).conclude();
        final NodePlan plan =
                NodePlan.make(settings, dataDirectory, startupProbe.fileSystems(), connection.isToThisMachine());
        final NodeAgent agent = new NodeAgent(dataDirectory, probe.fileSystems(), plan, connection);
        plan.state().sites().forEach(site -> agent.chunks.add(agent.chunk(site)));
        return agent;
    }

    private ChunkAgent chunk(final ChunkSite site) {
        final List<Supplier<SessionContext>> channels = connection.chunkChannels().get().stream()
                .<Supplier<SessionContext>>map(channel ->
                        () -> connection.sessions().get().channel(channel).incarnation(state.incarnation()))
                .toList();
        return new ChunkAgent(
                site, plan, channels, this::measure, this::onChange, disks, diskMeters, this::addLinkSpeed);
    }

    /** Runs one iteration of the agent's loop, and returns the amount of work done; 0 if idle. */
    public int poll() {
        int work = paths == null ? 0 : paths.poll();
        chooseNetworkReporter();
        chunks.replaceAll(chunk -> chunk.isReplaced() ? successor(chunk) : chunk);
        for (final ChunkAgent chunk : chunks) {
            work += chunk.poll();
            if (chunk.chunk() == 0 && !chunk.isStopped() && chunk.problem().isEmpty()) {
                // Register chunks one at a time, so that their IDs follow the order of their ports.
                break;
            }
        }
        logConnectionChange();
        return work;
    }

    /**
     * Returns how long to sleep after an idle poll: briefly while any chunk is connecting or reconnecting, and
     * otherwise a tenth of the keepalive interval, clamped to between 5 and 100 ms.
     */
    public long pauseNs() {
        return isSteady()
                ? Math.clamp(plan.keepAliveIntervalNs() / POLLS_PER_KEEPALIVE, SHORTEST_PAUSE_NS, LONGEST_PAUSE_NS)
                : SHORTEST_PAUSE_NS;
    }

    /**
     * Applies the currently configured chunk directories. Unchanged chunks keep their sessions. An invalid
     * configuration is logged and ignored.
     */
    public void reload(final Supplier<AgentSettings> configuration) {
        final AgentSettings settings;
        final AgentState next;
        try {
            settings = configuration.get();
            final NamedDirectories named = settings.directories();
            next = state.with(
                    named.isEmpty()
                            ? planner.extend(state, settings.chunkCount(), plan.firstPort())
                            : named.sites(planner, state, plan.firstPort()));
            next.save(dataDirectory);
        } catch (final RuntimeException faulty) {
            LOGGER.warn("reload failed, keeping the previous configuration: {}", faulty.getMessage());
            return;
        }
        final Set<Integer> knownPorts = state.takenPorts();
        state = next;
        final List<ChunkAgent> dropped = new ArrayList<>(chunks);
        chunks.clear();
        for (final ChunkSite site : next.sites()) {
            final ChunkAgent agent = dropped.stream()
                    .filter(chunk -> chunk.site().port() == site.port()
                            && chunk.site().directory().equals(site.directory())
                            && chunk.site().tier() == site.tier())
                    .findFirst()
                    .orElseGet(() -> chunk(site));
            dropped.remove(agent);
            chunks.add(agent);
            if (paths != null && !knownPorts.contains(site.port())) {
                paths.answerAt(site.port());
            }
        }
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
                        SitePlanner.nextPort(state.takenPorts(), plan.firstPort(), 0), before.directory(), 0)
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
        state.save(dataDirectory);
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
        return isSteady() && chunks.stream().anyMatch(chunk -> chunk.isAcknowledged() && !chunk.isStopped());
    }

    private boolean isSteady() {
        return isSettled() && chunks.stream().noneMatch(chunk -> chunk.isDisconnected() && !chunk.isStopped());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(chunks);
        diskMeters.close();
        CloseHelper.quietClose(paths);
    }

    private void addLinkSpeed(final ChunkMeasurement measurement) {
        if (paths != null) {
            paths.addLinkSpeed(measurement);
        }
    }

    private Reading<SiteMeter.Measured> measure(final ChunkSite site) {
        return meter.measure(
                site,
                chunks.stream()
                        .filter(chunk -> !chunk.isGone())
                        .map(ChunkAgent::site)
                        .toList());
    }

    private void onChange(final ChunkSite changed) {
        state = state.with(state.sites().stream()
                .map(site -> site.port() == changed.port() ? changed : site)
                .toList());
        state.save(dataDirectory);
    }
}
