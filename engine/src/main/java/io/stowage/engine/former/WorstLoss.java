package io.stowage.engine.former;

import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.RebuildHeadroom.Level;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;

/**
 * What new data may take while whichever failure domain is lost can be rebuilt.
 *
 * <p>Finding it takes a look at all chunks. It is remembered, for whatever comes or goes changes it by at most three times as much, and for two widths: a command that
 * asks for wider extents may be refused again and again.
 */
final class WorstLoss {
    /** Of each tier of a pool: what may be taken, and when that was found; then the same for the width before. */
    private static final int LEFT = 0;

    private static final int MOVED = 1;
    private static final int STATES = 2;
    private static final int WIDTHS = 3;
    private static final int KNOWN = 4;
    private static final int STRIDE = 2 * KNOWN;

    /** A byte that comes to a chunk takes one of the room apart, and may have to be rebuilt there, with a margin. */
    private static final int CHANGE = 3;

    private final TopologyOrder order;
    private final PoolTable pools;
    private final PoolFill fill;
    private final RebuildRoom rebuild;
    private final RebuildRoom.Shares shares;
    private final long[] known;
    private long least;
    private boolean isKept;

    WorstLoss(
            final TopologyOrder order,
            final PoolTable pools,
            final PoolFill fill,
            final RebuildRoom rebuild,
            final RebuildRoom.Shares shares) {
        this.order = order;
        this.pools = pools;
        this.fill = fill;
        this.rebuild = rebuild;
        this.shares = shares;
        known = new long[pools.capacity() * SpaceClass.TIERS * STRIDE];
    }

    /** The widest or the narrowest extent is another one: what is known of these widths stands first. */
    void widened(final int pool, final int tier) {
        final int at = (pool * SpaceClass.TIERS + tier) * STRIDE;
        for (int i = at; i < at + KNOWN; i++) {
            final long before = known[i + KNOWN];
            known[i + KNOWN] = known[i];
            known[i] = before;
        }
        if (known[at + WIDTHS] != widths(pool, tier)) {
            known[at + WIDTHS] = widths(pool, tier);
            known[at + STATES] = -1;
        }
    }

    private long widths(final int pool, final int tier) {
        return (long) pools.width(pool, tier) << Integer.SIZE | pools.narrowest(pool, tier);
    }

    /**
     * What is known without a look at the chunks.
     *
     * @param sum pool's row times {@link SpaceClass#TIERS}, plus the tier's code.
     * @return bytes that new data may take; it may be more. {@link Long#MIN_VALUE}: nothing is known.
     */
    long known(final int sum) {
        final int at = sum * STRIDE;
        if (known[at + STATES] != fill.stateChanges()) {
            return Long.MIN_VALUE;
        }
        final long left = known[at + LEFT];
        return left == Long.MAX_VALUE ? left : left - CHANGE * (fill.moved(sum) - known[at + MOVED]);
    }

    /**
     * What new data may take.
     *
     * @param nodesApart whether no two segments of an extent share a node.
     * @return bytes; {@link Long#MAX_VALUE} where no loss can be rebuilt.
     */
    long left(final int pool, final int tier, final Level level, final boolean nodesApart) {
        final int sum = pool * SpaceClass.TIERS + tier;
        final int at = sum * STRIDE;
        if (known[at + STATES] != fill.stateChanges() || known[at + MOVED] != fill.moved(sum)) {
            known[at + LEFT] = find(pool, tier, level, nodesApart);
            known[at + MOVED] = fill.moved(sum);
            known[at + STATES] = fill.stateChanges();
            known[at + WIDTHS] = widths(pool, tier);
        }
        return known[at + LEFT];
    }

    /**
     * What may be taken whichever domain is lost. Where none that takes segments can be rebuilt, nothing is kept.
     *
     * @return bytes, negative: too much is taken already; {@link Long#MAX_VALUE}: nothing is kept.
     */
    long find(final int pool, final int tier, final Level level, final boolean nodesApart) {
        least = Long.MAX_VALUE;
        isKept = false;
        if (rebuild.left(pool, tier, nodesApart) == RebuildRoom.TOO_FEW_UNITS) {
            return least;
        }
        final long roomApart = rebuild.roomApart();
        rebuild.sum(pool, tier, nodesApart);
        // Most others are better than the heaviest at a glance.
        consider(heaviest(pool, tier, level), pool, tier, level, nodesApart, roomApart);
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end(start, level)) {
            consider(start, pool, tier, level, nodesApart, roomApart);
        }
        return isKept ? least : Long.MAX_VALUE;
    }

    private void consider(
            final int start,
            final int pool,
            final int tier,
            final Level level,
            final boolean nodesApart,
            final long roomApart) {
        final int end = end(start, level);
        final long stake = stake(start, end, tier);
        final boolean mayBeFirst = !isKept && takes(start, end, tier);
        if (mayBeFirst || roomApart - stake - RebuildRoom.margin(stake) < least) {
            final long left = rebuild.leftWithout(start, end, pool, tier, nodesApart);
            if (left != RebuildRoom.TOO_FEW_UNITS) {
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
            stake += shares.held(chunk, tier) + (shares.takes(chunk, tier) ? shares.room(chunk, tier) : 0);
        }
        return stake;
    }

    private int end(final int start, final Level level) {
        return level == Level.CHUNK ? start + 1 : order.end(start, level.ordinal() - 2);
    }
}
