package io.stowage.engine.legacy;

import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom.Level;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;

/**
 * Computes how much new data fits while the loss of any one failure domain can still be rebuilt (feature level 2).
 *
 * <p>This scans all chunks, so the result is cached. It yields a lower bound later, because a space change shifts it by
 * at most three times its size. Results for two extent widths (segments per extent) are cached, because requests for
 * wider extents may be refused repeatedly.
 */
final class WorstLoss {
    /**
     * Cache fields per pool and tier: the result, and the counters and widths for which it was computed. A second set
     * follows for the previous widths.
     */
    private static final int LEFT = 0;

    private static final int MOVED = 1;
    private static final int STATES = 2;
    private static final int WIDTHS = 3;
    private static final int KNOWN = 4;
    private static final int STRIDE = 2 * KNOWN;

    /**
     * The most that one allocated byte can change the result: it uses a free byte, may need rebuilding, and adds to the
     * margin.
     */
    private static final int CHANGE = 3;

    private final TopologyOrder order;
    private final PoolTable pools;
    private final PoolFill fill;
    private final RebuildSpace rebuild;
    private final RebuildSpace.ChunkSpace shares;
    private final long[] cache;
    private long least;
    private boolean isKept;

    WorstLoss(
            final TopologyOrder order,
            final PoolTable pools,
            final PoolFill fill,
            final RebuildSpace rebuild,
            final RebuildSpace.ChunkSpace shares) {
        this.order = order;
        this.pools = pools;
        this.fill = fill;
        this.rebuild = rebuild;
        this.shares = shares;
        cache = new long[pools.capacity() * SpaceClass.TIERS * STRIDE];
    }

    /**
     * Swaps the current and previous cached results of a pool's tier, after its most or fewest segments per extent have
     * changed. Invalidates the result that becomes current, unless it was computed for the new values.
     */
    void widthsChanged(final int pool, final int tier) {
        final int at = (pool * SpaceClass.TIERS + tier) * STRIDE;
        for (int i = at; i < at + KNOWN; i++) {
            final long before = cache[i + KNOWN];
            cache[i + KNOWN] = cache[i];
            cache[i] = before;
        }
        if (cache[at + WIDTHS] != widths(pool, tier)) {
            cache[at + WIDTHS] = widths(pool, tier);
            cache[at + STATES] = -1;
        }
    }

    private long widths(final int pool, final int tier) {
        return (long) pools.width(pool, tier) << Integer.SIZE | pools.narrowest(pool, tier);
    }

    /**
     * Returns a lower bound on the bytes that new data can use while leaving space to rebuild one failure domain: the
     * cached result, less the worst effect of later space changes. Returns {@link Long#MIN_VALUE} if the cache is
     * invalid.
     *
     * @param sum the pool's row times {@link SpaceClass#TIERS}, plus the tier.
     */
    long lowerBound(final int sum) {
        final int at = sum * STRIDE;
        if (cache[at + STATES] != fill.stateChanges()) {
            return Long.MIN_VALUE;
        }
        final long left = cache[at + LEFT];
        return left == Long.MAX_VALUE ? left : left - CHANGE * (fill.churnBytes(sum) - cache[at + MOVED]);
    }

    /**
     * Returns the bytes that new data can use while leaving space to rebuild one failure domain, like {@link #find},
     * but from the cache if nothing has changed.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     */
    long left(final int pool, final int tier, final Level level, final boolean nodesApart) {
        final int sum = pool * SpaceClass.TIERS + tier;
        final int at = sum * STRIDE;
        if (cache[at + STATES] != fill.stateChanges() || cache[at + MOVED] != fill.churnBytes(sum)) {
            cache[at + LEFT] = find(pool, tier, level, nodesApart);
            cache[at + MOVED] = fill.churnBytes(sum);
            cache[at + STATES] = fill.stateChanges();
            cache[at + WIDTHS] = widths(pool, tier);
        }
        return cache[at + LEFT];
    }

    /**
     * Computes the bytes that new data can use while the loss of any one failure domain of {@code level} can still be
     * rebuilt.
     *
     * @return a negative value if the limit is already exceeded, or {@link Long#MAX_VALUE}, meaning no limit, if losing
     *     any usable domain would leave too few hosts for a rebuild anyway.
     */
    long find(final int pool, final int tier, final Level level, final boolean nodesApart) {
        least = Long.MAX_VALUE;
        isKept = false;
        if (rebuild.left(pool, tier, nodesApart) == RebuildSpace.TOO_FEW_HOSTS) {
            return least;
        }
        final long freeOutside = rebuild.freeOutside();
        rebuild.sum(pool, tier, nodesApart);
        // Start with the heaviest domain, so that a cheap bound rules out most others.
        consider(heaviest(pool, tier, level), pool, tier, level, nodesApart, freeOutside);
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end(start, level)) {
            consider(start, pool, tier, level, nodesApart, freeOutside);
        }
        return isKept ? least : Long.MAX_VALUE;
    }

    private void consider(
            final int start,
            final int pool,
            final int tier,
            final Level level,
            final boolean nodesApart,
            final long freeOutside) {
        final int end = end(start, level);
        final long stake = stake(start, end, tier);
        final boolean mayBeFirst = !isKept && takes(start, end, tier);
        if (mayBeFirst || freeOutside - stake - RebuildSpace.margin(stake) < least) {
            final long left = rebuild.leftWithout(start, end, pool, tier, nodesApart);
            if (left != RebuildSpace.TOO_FEW_HOSTS) {
                least = Math.min(least, left);
                isKept |= mayBeFirst;
            }
        }
    }

    private int heaviest(final int pool, final int tier, final Level level) {
        int heaviest = order.poolStart(pool);
        long most = 0;
        int end;
        for (int start = heaviest; start < order.poolEnd(pool); start = end) {
            end = end(start, level);
            final long stake = stake(start, end, tier);
            if (stake > most) {
                most = stake;
                heaviest = start;
            }
        }
        return heaviest;
    }

    private boolean takes(final int start, final int end, final int tier) {
        for (int position = start; position < end; position++) {
            if (shares.takes(order.chunk(position), tier)) {
                return true;
            }
        }
        return false;
    }

    private long stake(final int start, final int end, final int tier) {
        long stake = 0;
        for (int position = start; position < end; position++) {
            final int chunk = order.chunk(position);
            stake += shares.held(chunk, tier) + (shares.takes(chunk, tier) ? shares.freeBytes(chunk, tier) : 0);
        }
        return stake;
    }

    private int end(final int start, final Level level) {
        return level == Level.CHUNK ? start + 1 : order.end(start, level.ordinal() - 2);
    }
}
