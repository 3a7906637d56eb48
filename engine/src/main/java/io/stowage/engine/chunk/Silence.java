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

/**
 * What a chunk's silence is put down to. Times are those of the clock without pauses, the one by which silence is measured.
 */
public final class Silence {
    private static final long SHARE_OF_ALL = 1_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;

    public Silence(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
    }

    /** Chunks whose silence was announced: they are no part of a failure. */
    public int countPlanned() {
        int count = 0;
        if (cluster.level() >= RulesLevel.V0_2 && cluster.count(Count.DISCONNECTED) > 0) {
            for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
                count += chunks.health(chunk) == Health.DISCONNECTED.value() && isInMaintenance(chunk) ? 1 : 0;
            }
        }
        return count;
    }

    /**
     * What keeps a silent chunk from being taken for lost.
     *
     * @param planned as {@link #countPlanned} gave it.
     * @return {@link SilenceHold#NONE} where its delay runs.
     */
    public SilenceHold hold(final int chunk, final long activeMs, final int planned) {
        final boolean isForgiving = cluster.level() >= RulesLevel.V0_2;
        if (isForgiving && isInMaintenance(chunk)) {
            return SilenceHold.MAINTENANCE;
        }
        final boolean isWaitedFor =
                !isForgiving || activeMs - chunks.aliveAtMs(chunk) <= config.value(Setting.MASS_FAILURE_HOLD_MS);
        return isWaitedFor && isMassFailure(chunks.node(chunk), planned) ? SilenceHold.MASS_FAILURE : SilenceHold.NONE;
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

    /** Whether so much is silent that it is the network or the power; a single chunk never is, however few there are. */
    private boolean isMassFailure(final int node, final int planned) {
        final long silent = (long) cluster.count(Count.DISCONNECTED) - planned;
        final long share = config.value(Setting.MASS_FAILURE_SHARE_PPM);
        return (silent > 1 && silent * SHARE_OF_ALL > share * chunks.count())
                || nodes.silentChunks(node) > config.value(Setting.MASS_FAILURE_NODE_CHUNKS);
    }
}
