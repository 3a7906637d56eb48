package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.codecs.SilenceHold;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * Marks unresponsive chunks DISCONNECTED and later LOST, and ends expired maintenance, on each tick.
 *
 * <p>Timeouts use <i>active time</i>, which never jumps: gaps between ticks and steps of the log's clock are added to
 * {@code pausedMs} and do not count against any client. If too large a share of the chunks is unresponsive, on more
 * than one node, a network or power outage is assumed. They then stay DISCONNECTED until it ends or exceeds a
 * configured time. Chunks in maintenance do not become LOST either. In both cases, the full recovery delay starts
 * afterwards.
 */
public final class LivenessWatch {
    /** The minimum of {@code TICK_GAP_MS}, which lets most entries skip reading the setting. */
    private static final long SHORTEST_GAP_MS = Setting.TICK_GAP_MS.minimum();

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ExtentManagerTable ems;
    private final LossDelay lossDelay;
    private final ChunkStates states;
    private final IsolationCommands isolation;
    private final NetworkWatch network;

    public LivenessWatch(
            final Tables tables,
            final ChunkStates states,
            final IsolationCommands isolation,
            final NetworkWatch network) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
        ems = tables.ems;
        lossDelay = new LossDelay(tables);
        this.states = states;
        this.isolation = isolation;
        this.network = network;
    }

    /**
     * Excludes {@code passedMs}, the time since the previous log entry, from all timeouts if it is negative or exceeds
     * {@code TICK_GAP_MS}. That happens when the clock is set, another member becomes leader, or the log was not being
     * written. Does nothing below feature level 2.
     */
    public void onEntry(final long passedMs) {
        if ((passedMs < 0 || passedMs > SHORTEST_GAP_MS) && cluster.level() >= FeatureLevel.V0_2) {
            if (passedMs < 0 || passedMs > config.value(Setting.TICK_GAP_MS)) {
                cluster.addPause(passedMs);
                cluster.shiftLastTickTime(passedMs);
            }
            if (passedMs < 0) {
                // The clock went back: shift the stored times so that their ages stay the same.
                cluster.shiftTopologyChangeTime(passedMs);
                cluster.shiftRestoreTime(passedMs);
                chunks.shiftKeepAliveTimes(passedMs);
                ems.shiftTimes(passedMs);
            }
        }
    }

    /**
     * Marks timed-out chunks DISCONNECTED or LOST, ends expired maintenance, and checks for nodes with a degraded
     * network.
     */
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
        final boolean holdRestartsDelay = cluster.level() >= FeatureLevel.V0_2;
        final boolean awaitsFirstKeepAlive = cluster.level() >= FeatureLevel.V0_3;
        lossDelay.scan();
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            final int health = chunks.health(chunk);
            if (health == Health.HEALTHY.value() || health == Health.WARNING.value()) {
                if (activeMs - chunks.aliveAtMs(chunk) > sessionTimeoutMs) {
                    states.health(command, chunk, Health.DISCONNECTED);
                }
            } else if (health == Health.INITIALIZING.value() && awaitsFirstKeepAlive && chunks.isUsed(chunk)) {
                if (chunks.aliveAtMs(chunk) == 0) {
                    chunks.startTimeout(chunk, activeMs);
                } else if (activeMs - chunks.aliveAtMs(chunk) > sessionTimeoutMs) {
                    states.health(command, chunk, Health.DISCONNECTED);
                }
            } else if (health == Health.DISCONNECTED.value()) {
                if (lossDelay.hold(chunk, activeMs) != SilenceHold.NONE) {
                    if (holdRestartsDelay) {
                        chunks.lossPostponedAtMs(chunk, activeMs);
                    }
                } else if (activeMs - Math.max(chunks.aliveAtMs(chunk), chunks.lossPostponedAtMs(chunk))
                        > recoverDelayMs) {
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
