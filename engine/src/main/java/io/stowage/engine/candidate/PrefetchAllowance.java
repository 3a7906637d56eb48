package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;

/**
 * Computes how many placements an extent manager may reserve in advance (prefetch): a share of the extents that still
 * fit, or none during a <i>recall</i>, when another request may need that space. Only queries read it, so recalls are
 * not part of the state. A recall lost in a restart is repeated at the next refusal.
 */
public final class PrefetchAllowance {
    /** Limits one extent manager's advance reservations to the number of extents that still fit, divided by this. */
    private static final int SHARE = 8;

    /** The share of a pool's capacity that placements reserved in advance must leave free. */
    private static final long RESERVE_PPM = 50_000;

    /**
     * How long advance reservations are disallowed after a request needed their space: long enough for extent managers
     * to query and report, for their thin placements to be measured, and for the refused request to be retried.
     */
    private static final long RECALL_MS = 30_000;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final UsableFreeSpace usableSpace;
    private final SurvivableSpace survivable;
    private final long[] recalledUntilMs;
    private int requestedClass;

    PrefetchAllowance(final Tables tables, final CandidateIndex index, final TopologyOrder order) {
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.index = index;
        this.order = order;
        usableSpace = new UsableFreeSpace(order, this::freeBytesAt, chunks.capacity());
        survivable = new SurvivableSpace(
                tables, order, (chunk, tier) -> Math.max(0, limits.freeBytes(chunk, requestedClass, false)));
        recalledUntilMs = new long[tables.pools.capacity() * SpaceClass.TIERS];
    }

    /**
     * Returns for how many future extents of {@code width} segments one extent manager may reserve space in advance: an
     * eighth of those that still fit after a safety margin, or 0 shortly after a {@link #recall}. May scan every chunk
     * of the pool.
     *
     * @param dataSegments k of an erasure code, or 1 for replicas.
     */
    public long extents(
            final int pool,
            final int spaceClass,
            final long segmentBytes,
            final int width,
            final int dataSegments,
            final long nowMs) {
        final int tier = SpaceClass.tier(spaceClass);
        if (nowMs < recalledUntilMs[pool * SpaceClass.TIERS + tier]) {
            return 0;
        }
        index.prepare();
        requestedClass = spaceClass;
        usableSpace.measure(pool, tier, RebuildHeadroom.nodesApart(config), segmentBytes);
        final long extentBytes = segmentBytes * width;
        long fitting = Math.min(usableSpace.extents(width), index.headroom().left(pool, tier, width) / extentBytes);
        if (survivable.applies(pool)) {
            fitting = Math.min(fitting, survivable.extents(pool, tier, segmentBytes, width, width - dataSegments));
        }
        final long reserve = ConfigTable.share(index.fill().capacity(pool, tier), RESERVE_PPM) / extentBytes;
        return Math.max(0, fitting - reserve) / SHARE;
    }

    /**
     * Makes {@link #extents} return 0 for a pool's tier for the next {@link #RECALL_MS}, so that extent managers give
     * up space reserved in advance that another request may need.
     */
    public void recall(final int pool, final int tier, final long nowMs) {
        recalledUntilMs[pool * SpaceClass.TIERS + tier] = nowMs + RECALL_MS;
    }

    /**
     * Temporarily disallows advance reservations in the pool's whole tier if any chunk that holds such reservations has
     * no space for the segment. Called when a rebuild or evacuation finds no destination.
     */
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
                ? Math.max(0, limits.freeBytes(chunk, requestedClass, false))
                : 0;
    }
}
