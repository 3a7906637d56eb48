package io.stowage.engine.legacy;

import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * Presents the chunks as if new data had filled the same share of each one's free space. Feature level 2 uses this to
 * estimate how much data still fits.
 */
final class FilledChunks implements RebuildSpace.ChunkSpace {
    private static final int STEPS = 1 << 16;

    private final ConfigTable config;
    private final PoolTable pools;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final RebuildSpace.ChunkSpace now;
    private final WorstLoss worst;
    private int steps;

    FilledChunks(
            final Tables tables, final TopologyOrder order, final PoolFill fill, final RebuildSpace.ChunkSpace now) {
        config = tables.config;
        pools = tables.pools;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.order = order;
        this.now = now;
        worst = new WorstLoss(order, pools, fill, new RebuildSpace(order, pools, this, tables.chunks.capacity()), this);
    }

    /**
     * Estimates the most bytes of new data, spread in proportion to the chunks' free space, after which the worst loss
     * of one failure domain of {@code level} can still be rebuilt.
     */
    long fillable(final int pool, final int tier, final RebuildHeadroom.Level level) {
        final long extent = LegacyHeadroom.width(pools, pool, tier) * config.value(Setting.EXTENT_BYTES);
        int least = 0;
        int most = STEPS;
        while (least < most) {
            steps = (least + most + 1) / 2;
            if (worst.find(pool, tier, level, RebuildHeadroom.nodesApart(config)) >= extent) {
                least = steps;
            } else {
                most = steps - 1;
            }
        }
        long free = 0;
        for (int position = order.poolStart(pool); position < order.poolEnd(pool); position++) {
            free += free(order.chunk(position), tier);
        }
        return free / STEPS * least;
    }

    @Override
    public boolean takes(final int chunk, final int tier) {
        return now.takes(chunk, tier);
    }

    @Override
    public long freeBytes(final int chunk, final int tier) {
        return Math.max(0, now.freeBytes(chunk, tier) - free(chunk, tier) / STEPS * steps);
    }

    @Override
    public long held(final int chunk, final int tier) {
        return now.held(chunk, tier) + free(chunk, tier) / STEPS * steps;
    }

    private long free(final int chunk, final int tier) {
        return takes(chunk, tier) ? Math.max(0, limits.limit(chunk, tier, false) - space.allocated(chunk, tier)) : 0;
    }
}
