package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * Limits how much data moves off chunks with health score 0 at feature level 3. Later levels use
 * {@link FailingSources}.
 *
 * <p>Evacuation concentrates free space on one node, but an extent of width w can put only one segment there, so
 * anything beyond 1/w of the pool's free space is unusable for new data. Evacuation therefore stops when the node has
 * 1/(w + 1) of the free space, or when the other chunks would exceed the high-water mark. A large pool with spare space
 * reaches neither limit.
 */
final class Level3FailingSources {
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;

    Level3FailingSources(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        disks = tables.disks;
        limits = tables.limits;
        this.index = index;
        order = index.order();
    }

    /**
     * Lowers the target loads of available chunks with failing disks (health score 0), as far as the pool's free space
     * allows.
     *
     * @param targets indexed by topology position; on entry, these chunks' current loads.
     * @param width the largest number of segments per extent.
     */
    void lower(final BalanceTargets pool, final long[] targets, final int width) {
        long freeBytes = 0;
        long spare = 0;
        for (int position = pool.start(); position < pool.end(); position++) {
            freeBytes += freeBytesAt(pool, position);
            spare += pool.role(position) == BalanceRole.SHARES ? freeBytesAt(pool, position) : 0;
            // Rebuilds and drains need the same free space, and have priority.
            final boolean mustMove =
                    pool.role(position) == BalanceRole.LOST || pool.role(position) == BalanceRole.LEAVES;
            freeBytes -= mustMove ? pool.load(position) : 0;
            spare -= mustMove ? pool.load(position) : 0;
        }
        for (int from = pool.start(); from < pool.end(); from = order.end(from, TopologyOrder.NODE)) {
            final int to = order.end(from, TopologyOrder.NODE);
            long allowed = freeBytes / (Math.max(1, width) + 1);
            for (int position = from; position < to; position++) {
                allowed -= freeBytesAt(pool, position);
            }
            for (int position = from; position < to; position++) {
                final int chunk = pool.chunk(position);
                if (pool.role(position) == BalanceRole.AILING && disks.score(chunk) == 0 && index.isEligible(chunk)) {
                    final long leaving = Math.clamp(Math.min(allowed, spare), 0, pool.load(position));
                    targets[position] -= leaving;
                    allowed -= leaving;
                    spare -= leaving;
                }
            }
        }
    }

    private long freeBytesAt(final BalanceTargets pool, final int position) {
        final int chunk = pool.chunk(position);
        return index.isEligible(chunk) && chunks.offers(chunk, pool.tier())
                ? Math.max(0, limits.highWater(chunk, pool.tier()) - pool.load(position))
                : 0;
    }
}
