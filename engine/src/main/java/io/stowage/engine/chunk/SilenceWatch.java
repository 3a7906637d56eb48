package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.codecs.SilenceHold;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * What ticks do to silent chunks, and to nodes whose maintenance has ended.
 *
 * <p>Silence is measured on a clock without Stowage's own pauses, which never jumps: a gap between ticks, and what the log's clock was set
 * forward or back, is added to {@code pausedMs}, and nobody is blamed for it. Where too large a share of the cluster is silent at once, on more than one node,
 * that is an event of the network or of power: they are DISCONNECTED, and do not become LOST before it is over or has lasted for a configured time. Nor does what is silent
 * in maintenance. Each gets its own full delay afterwards.
 */
public final class SilenceWatch {
    /** No setting counts a shorter one as a gap: so that most entries need not ask. */
    private static final long SHORTEST_GAP_MS = Setting.TICK_GAP_MS.minimum();

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ExtentManagerTable ems;
    private final Silence silence;
    private final ChunkStates states;
    private final IsolationCommands isolation;
    private final NetworkWatch network;

    public SilenceWatch(
            final Tables tables,
            final ChunkStates states,
            final IsolationCommands isolation,
            final NetworkWatch network) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
        ems = tables.ems;
        silence = new Silence(tables);
        this.states = states;
        this.isolation = isolation;
        this.network = network;
    }

    /**
     * Time passed since the entry before. Where that is more than Stowage's pauses are short, or less than nothing, the log's clock was set, another member's
     * clock took over, or nobody wrote the log.
     */
    public void onEntry(final long passedMs) {
        if ((passedMs < 0 || passedMs > SHORTEST_GAP_MS) && cluster.level() >= RulesLevel.V0_2) {
            if (passedMs < 0 || passedMs > config.value(Setting.TICK_GAP_MS)) {
                cluster.addPause(passedMs);
                cluster.moveLastTick(passedMs);
            }
            if (passedMs < 0) {
                // What was a minute ago is a minute ago still.
                cluster.moveTopologyChange(passedMs);
                cluster.moveRestore(passedMs);
                chunks.moveKeepAlives(passedMs);
                ems.moveTimes(passedMs);
            }
        }
    }

    /** A tick. */
    public void onTick(final CommandContext command) {
        final long nowMs = command.timestampMs();
        final long lastMs = cluster.lastTickAtMs();
        if (lastMs != 0 && nowMs - lastMs > config.value(Setting.TICK_GAP_MS)) {
            cluster.addPause(nowMs - lastMs);
        }
        cluster.lastTickAtMs(nowMs);
        watchChunks(command, nowMs - cluster.pausedMs());
        endMaintenance(command, nowMs);
        network.onTick(command, lastMs);
    }

    private void watchChunks(final CommandContext command, final long activeMs) {
        final long sessionTimeoutMs = config.value(Setting.CHUNK_SESSION_TIMEOUT_MS);
        final long recoverDelayMs = config.value(Setting.RECOVER_DELAY_MS);
        final boolean excuses = cluster.level() >= RulesLevel.V0_2;
        final boolean awaitsFirstKeepAlive = cluster.level() >= RulesLevel.V0_3;
        silence.survey();
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            final int health = chunks.health(chunk);
            if (health == Health.HEALTHY.value() || health == Health.WARNING.value()) {
                if (activeMs - chunks.aliveAtMs(chunk) > sessionTimeoutMs) {
                    states.health(command, chunk, Health.DISCONNECTED);
                }
            } else if (health == Health.INITIALIZING.value() && awaitsFirstKeepAlive && chunks.isUsed(chunk)) {
                if (chunks.aliveAtMs(chunk) == 0) {
                    chunks.awaitedFrom(chunk, activeMs);
                } else if (activeMs - chunks.aliveAtMs(chunk) > sessionTimeoutMs) {
                    states.health(command, chunk, Health.DISCONNECTED);
                }
            } else if (health == Health.DISCONNECTED.value()) {
                if (silence.hold(chunk, activeMs) != SilenceHold.NONE) {
                    if (excuses) {
                        chunks.excusedAtMs(chunk, activeMs);
                    }
                } else if (activeMs - Math.max(chunks.aliveAtMs(chunk), chunks.excusedAtMs(chunk)) > recoverDelayMs) {
                    states.health(command, chunk, Health.LOST);
                }
            }
        }
    }

    private void endMaintenance(final CommandContext command, final long nowMs) {
        for (int node = 0; node < nodes.highWater(); node++) {
            final long untilMs = nodes.maintenanceUntilMs(node);
            if (untilMs != 0 && nowMs >= untilMs) {
                isolation.maintenance(command, node, false, 0);
            }
        }
    }
}
