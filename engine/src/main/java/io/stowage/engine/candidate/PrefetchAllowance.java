package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;

/**
 * How many placements an extent manager may hold in stock: a share of the extents that still fit. Only a query reads it, so recalls are not part of the state.
 * One that a restart forgets is repeated by the next refusal.
 */
public final class PrefetchAllowance {
    /** An extent manager may hold one in so many of the extents that fit. */
    private static final int SHARE = 8;

    /** The last of a pool's capacity is never prefetched. */
    private static final long RESERVE_PPM = 50_000;

    /** Long enough for the holders to ask, report, and have their thin placements measured, and for the refused request to come again. */
    private static final long RECALL_MS = 30_000;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final UsableRoom room;
    private final long[] recalledUntilMs;
    private int askedClass;

    PrefetchAllowance(final Tables tables, final CandidateIndex index, final TopologyOrder order) {
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.index = index;
        this.order = order;
        room = new UsableRoom(order, this::freeBytesAt, chunks.capacity());
        recalledUntilMs = new long[tables.pools.capacity() * SpaceClass.TIERS];
    }

    /** Looks at every chunk of the pool. */
    public long extents(
            final int pool, final int spaceClass, final long segmentBytes, final int width, final long nowMs) {
        final int tier = SpaceClass.tier(spaceClass);
        if (nowMs < recalledUntilMs[pool * SpaceClass.TIERS + tier]) {
            return 0;
        }
        index.prepare();
        askedClass = spaceClass;
        room.measure(pool, tier, RebuildHeadroom.nodesApart(config), segmentBytes);
        final long extentBytes = segmentBytes * width;
        final long fitting = Math.min(room.extents(width), index.headroom().left(pool, tier, width) / extentBytes);
        final long reserve = ConfigTable.share(index.fill().capacity(pool, tier), RESERVE_PPM) / extentBytes;
        return Math.max(0, fitting - reserve) / SHARE;
    }

    /** A request may be waiting for the space that the stocks of a pool's tier take. */
    public void recall(final int pool, final int tier, final long nowMs) {
        recalledUntilMs[pool * SpaceClass.TIERS + tier] = nowMs + RECALL_MS;
    }

    /** A rebuild or evacuation has found no destination: recalls the stocks if a chunk could take the segment without them. */
    public void recallIfBlocking(final int pool, final int spaceClass, final long segmentBytes, final long nowMs) {
        final int tier = SpaceClass.tier(spaceClass);
        for (int position = order.poolStart(pool); position < order.poolEnd(pool); position++) {
            final int chunk = order.chunk(position);
            final long prefetched = space.term(chunk, tier, Term.PREFETCHED);
            if (prefetched > 0 && !limits.fits(chunk, spaceClass, segmentBytes, true)) {
                recall(pool, tier, nowMs);
                return;
            }
        }
    }

    private long freeBytesAt(final int position, final int tier) {
        final int chunk = order.chunk(position);
        return index.isEligible(chunk) && chunks.offers(chunk, tier)
                ? Math.max(0, limits.room(chunk, askedClass, false))
                : 0;
    }
}
