package io.stowage.engine.chunk;

import io.stowage.codecs.Health;
import io.stowage.codecs.SilenceHold;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * What a chunk's silence is put down to. Times are those of the clock without pauses, the one by which silence is measured.
 */
public final class Silence {
    private static final long SHARE_OF_ALL = 1_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;

    /** Chunks whose silence was announced: they are no part of a failure. */
    private int planned;

    private boolean areSeveralNodesSilent;

    public Silence(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
    }

    /** Looks at who is silent now: once before {@link #hold} is asked for any number of chunks. */
    public void survey() {
        planned = 0;
        areSeveralNodesSilent = false;
        if (cluster.level() < RulesLevel.V0_2 || cluster.count(Count.DISCONNECTED) == 0) {
            return;
        }
        int silentNode = RowTable.NONE;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.health(chunk) != Health.DISCONNECTED.value()) {
                continue;
            }
            if (isInMaintenance(chunk)) {
                planned++;
            } else {
                areSeveralNodesSilent |= silentNode != RowTable.NONE && silentNode != chunks.node(chunk);
                silentNode = chunks.node(chunk);
            }
        }
    }

    /**
     * What keeps a silent chunk from being taken for lost.
     *
     * @return {@link SilenceHold#NONE} where its delay runs.
     */
    public SilenceHold hold(final int chunk, final long activeMs) {
        final boolean isForgiving = cluster.level() >= RulesLevel.V0_2;
        if (isForgiving && isInMaintenance(chunk)) {
            return SilenceHold.MAINTENANCE;
        }
        final boolean isWaitedFor =
                !isForgiving || activeMs - chunks.aliveAtMs(chunk) <= config.value(Setting.MASS_FAILURE_HOLD_MS);
        return isWaitedFor && isMassFailure(chunks.node(chunk)) ? SilenceHold.MASS_FAILURE : SilenceHold.NONE;
    }

    /**
     * When a silent chunk becomes LOST if it stays silent and nothing else changes.
     *
     * @param pausedMs what the log's clock is ahead of the one without pauses.
     * @return ms of the log's clock; 0: not by itself.
     */
    public long lostAtMs(final int chunk, final SilenceHold hold, final long pausedMs) {
        final long delayMs = config.value(Setting.RECOVER_DELAY_MS);
        return switch (hold) {
            case MAINTENANCE -> {
                final long untilMs = nodes.maintenanceUntilMs(chunks.node(chunk));
                yield untilMs == 0 ? 0 : untilMs + delayMs;
            }
            case MASS_FAILURE ->
                cluster.level() >= RulesLevel.V0_2
                        ? chunks.aliveAtMs(chunk) + config.value(Setting.MASS_FAILURE_HOLD_MS) + delayMs + pausedMs
                        : 0;
            default -> Math.max(chunks.aliveAtMs(chunk), chunks.excusedAtMs(chunk)) + delayMs + pausedMs;
        };
    }

    private boolean isInMaintenance(final int chunk) {
        return (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) != 0;
    }

    /** Whether so much is silent that it is the network or the power. One node never is, however large; below level 3, one chunk. */
    private boolean isMassFailure(final int node) {
        final long silent = (long) cluster.count(Count.DISCONNECTED) - planned;
        final boolean isBeyondShare =
                silent > 1 && silent * SHARE_OF_ALL > config.value(Setting.MASS_FAILURE_SHARE_PPM) * chunks.count();
        return cluster.level() >= RulesLevel.V0_3
                ? isBeyondShare && areSeveralNodesSilent
                : isBeyondShare || nodes.silentChunks(node) > config.value(Setting.MASS_FAILURE_NODE_CHUNKS);
    }
}
