package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.codecs.SilenceHold;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Decides whether maintenance or a mass failure postpones declaring an unresponsive chunk LOST, and until when. It uses
 * active time, which is log time without Stowage's own pauses.
 */
public final class LossDelay {
    private static final long MILLION = 1_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;

    /** The number of DISCONNECTED chunks in maintenance. They do not count towards a mass failure. */
    private int inMaintenance;

    private boolean areSeveralNodesDown;

    public LossDelay(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
    }

    /**
     * Caches how many DISCONNECTED chunks are in maintenance, and whether the other DISCONNECTED chunks span several
     * nodes. Call it once before a series of calls to {@link #hold}.
     */
    public void scan() {
        inMaintenance = 0;
        areSeveralNodesDown = false;
        if (cluster.level() < FeatureLevel.V0_2 || cluster.count(Count.DISCONNECTED) == 0) {
            return;
        }
        int unresponsiveNode = RowTable.NONE;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.health(chunk) != Health.DISCONNECTED.value()) {
                continue;
            }
            if (isInMaintenance(chunk)) {
                inMaintenance++;
            } else {
                areSeveralNodesDown |= unresponsiveNode != RowTable.NONE && unresponsiveNode != chunks.node(chunk);
                unresponsiveNode = chunks.node(chunk);
            }
        }
    }

    /**
     * Returns the reason, maintenance or a mass failure, for which an unresponsive chunk's countdown to LOST is
     * suspended, or {@link SilenceHold#NONE} if it is not. {@code activeMs} is log time minus server pauses.
     */
    public SilenceHold hold(final int chunk, final long activeMs) {
        final boolean hasTimedHolds = cluster.level() >= FeatureLevel.V0_2;
        if (hasTimedHolds && isInMaintenance(chunk)) {
            return SilenceHold.MAINTENANCE;
        }
        final boolean isWaitedFor =
                !hasTimedHolds || activeMs - chunks.aliveAtMs(chunk) <= config.value(Setting.MASS_FAILURE_HOLD_MS);
        return isWaitedFor && isMassFailure(chunks.node(chunk)) ? SilenceHold.MASS_FAILURE : SilenceHold.NONE;
    }

    /**
     * Returns the log time at which an unresponsive chunk becomes LOST if nothing changes, or 0 if there is no
     * deadline. {@code hold} is what currently suspends its countdown, if anything.
     *
     * @param pausedMs the total length of server pauses, which timeouts do not count.
     */
    public long lostAtMs(final int chunk, final SilenceHold hold, final long pausedMs) {
        final long delayMs = config.value(Setting.RECOVER_DELAY_MS);
        return switch (hold) {
            case MAINTENANCE -> {
                final long untilMs = nodes.maintenanceUntilMs(chunks.node(chunk));
                yield untilMs == 0 ? 0 : untilMs + delayMs;
            }
            case MASS_FAILURE ->
                cluster.level() >= FeatureLevel.V0_2
                        ? chunks.aliveAtMs(chunk) + config.value(Setting.MASS_FAILURE_HOLD_MS) + delayMs + pausedMs
                        : 0;
            default -> Math.max(chunks.aliveAtMs(chunk), chunks.lossPostponedAtMs(chunk)) + delayMs + pausedMs;
        };
    }

    private boolean isInMaintenance(final int chunk) {
        return (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) != 0;
    }

    /**
     * Returns whether a network or power outage is likely: at least two chunks, and more than the configured share of
     * all chunks, are DISCONNECTED outside maintenance. From feature level 3 on, they must also span several nodes.
     * Below that level, too many unresponsive chunks on {@code node} alone also suffice.
     */
    private boolean isMassFailure(final int node) {
        final long unresponsive = (long) cluster.count(Count.DISCONNECTED) - inMaintenance;
        final boolean isBeyondShare = unresponsive > 1
                && unresponsive * MILLION > config.value(Setting.MASS_FAILURE_SHARE_PPM) * chunks.count();
        return cluster.level() >= FeatureLevel.V0_3
                ? isBeyondShare && areSeveralNodesDown
                : isBeyondShare || nodes.unresponsiveChunks(node) > config.value(Setting.MASS_FAILURE_NODE_CHUNKS);
    }
}
