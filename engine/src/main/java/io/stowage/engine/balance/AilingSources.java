package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * How much may leave the chunks whose health score is 0, at feature level 3; later levels have {@link FailingSources}. What they give up becomes free room on their node, and an extent of w segments can use one node for one segment
 * only: beyond a w-th of all free room, it would be lost to new data. So a node is emptied until it has a (w + 1)-th of the room, and nobody is filled
 * above the high-water mark for it. In a large pool with room to spare, that is all.
 */
final class AilingSources {
    private final ChunkTable chunks;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;

    AilingSources(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        disks = tables.disks;
        limits = tables.limits;
        this.index = index;
        order = index.order();
    }

    /** Lowers the targets, by position, of the sources among the ailing chunks; they are at their loads. */
    void lower(final BalanceTargets pool, final long[] targets, final int width) {
        long room = 0;
        long spare = 0;
        for (int position = pool.start(); position < pool.end(); position++) {
            room += roomAt(pool, position);
            spare += pool.role(position) == BalanceRole.SHARES ? roomAt(pool, position) : 0;
            // Rebuilds and drains need the same room, and come first.
            final boolean goes = pool.role(position) == BalanceRole.LOST || pool.role(position) == BalanceRole.LEAVES;
            room -= goes ? pool.load(position) : 0;
            spare -= goes ? pool.load(position) : 0;
        }
        for (int from = pool.start(); from < pool.end(); from = order.end(from, TopologyOrder.NODE)) {
            final int to = order.end(from, TopologyOrder.NODE);
            long allowed = room / (Math.max(1, width) + 1);
            for (int position = from; position < to; position++) {
                allowed -= roomAt(pool, position);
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

    private long roomAt(final BalanceTargets pool, final int position) {
        final int chunk = pool.chunk(position);
        return index.isEligible(chunk) && chunks.offers(chunk, pool.tier())
                ? Math.max(0, limits.highWater(chunk, pool.tier()) - pool.load(position))
                : 0;
    }
}
