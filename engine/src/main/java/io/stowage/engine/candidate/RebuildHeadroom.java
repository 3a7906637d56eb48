package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * Limits how far new data may fill a pool's tier, so that a lost chunk, node, brick or rack can be rebuilt. The
 * headroom is capped, because a refused write stops applications while an incomplete rebuild only reduces redundancy.
 * New data is refused above the largest of
 *
 * <pre>
 *  what fits without the worst domain
 *  what fits in the whole pool, minus the cap ({@link Setting#REBUILD_HEADROOM_MAX_PPM})
 *  what fits on the fewest nodes that an extent needs, where no rebuild is possible anyway
 * </pre>
 *
 * <p>Each amount grows as nodes are added, and none depends on the chunks' usage or health. The limit is therefore
 * recomputed only when chunks, capacities, settings or extent widths change, and a decision just compares two numbers.
 * With several widths in use, the largest limit applies.
 *
 * <p>Allocated space counts against the limit, with thin data at its written size. A running copy counts at its source,
 * and a chunk that has shrunk counts for at most its capacity.
 */
public final class RebuildHeadroom implements NewDataLimit {
    /** The kind of failure domain for whose rebuild space is kept. */
    public enum Level {
        /** No headroom is kept. */
        NONE,
        /** A chunk. */
        CHUNK,
        /** A node with all its chunks. */
        NODE,
        /** A chassis. A node without one counts as its own brick. */
        BRICK,
        /** A rack. */
        RACK;

        private static final Level[] LEVELS = values();

        /** Returns the level for a value of the {@code REBUILD_HEADROOM} setting. */
        public static Level of(final long value) {
            return LEVELS[(int) value];
        }
    }

    private static final long MILLION = 1_000_000;

    /** The default cap on the headroom at level CHUNK. Larger domains have no cap by default. */
    private static final long DEFAULT_CHUNK_CAP_PPM = 100_000;

    private static final long UNKNOWN = -1;
    private static final int WIDTHS = Limits.MAX_SEGMENTS_PER_EXTENT + 1;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ExtentWidthTable widths;
    private final TopologyOrder order;
    private final PoolFill fill;
    private final UsableCapacity usable;

    /** Allocated bytes that do not count against the limit, per chunk and tier, and summed per pool and tier. */
    private final long[] uncounted;

    private final long[] uncountedInPool;

    /** The cached limit per pool and tier, and the widths for which it was computed. */
    private final long[] limits;

    private final long[] limitedWidths;
    private final long[] limitOfWidth;
    private final long[] hostSizes;

    RebuildHeadroom(final Tables tables, final TopologyOrder order, final PoolFill fill) {
        final int pools = order.pools();
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        widths = tables.extentWidths;
        this.order = order;
        this.fill = fill;
        usable = new UsableCapacity(order, (position, tier) -> space.capacity(order.chunk(position), tier));
        uncounted = new long[chunks.capacity() * SpaceClass.TIERS];
        uncountedInPool = new long[pools * SpaceClass.TIERS];
        limits = new long[pools * SpaceClass.TIERS];
        limitedWidths = new long[pools * SpaceClass.TIERS];
        limitOfWidth = new long[pools * SpaceClass.TIERS * WIDTHS];
        hostSizes = new long[chunks.capacity() + WIDTHS];
    }

    /** Resets all totals and cached limits, before each chunk is added again with {@link #changed}. */
    void clear() {
        Arrays.fill(uncounted, 0);
        Arrays.fill(uncountedInPool, 0);
        Arrays.fill(limitedWidths, 0);
        Arrays.fill(limitOfWidth, UNKNOWN);
    }

    /** Discards the cached limits of a pool's tier after a chunk's capacity has changed. */
    void capacityChanged(final int pool, final int tier) {
        final int sum = poolTierIndex(pool, tier);
        limitedWidths[sum] = 0;
        Arrays.fill(limitOfWidth, sum * WIDTHS, (sum + 1) * WIDTHS, UNKNOWN);
    }

    /**
     * Recomputes the chunk's bytes that are exempt from the limit on new data: incoming copies, or data beyond its
     * capacity. Call it when its incoming copies change, or its usage changes near a limit.
     */
    void changed(final int chunk, final int tier) {
        final int at = chunk * SpaceClass.TIERS + tier;
        final long now = uncountedOf(chunk, tier);
        uncountedInPool[poolTierIndex(chunks.pool(chunk), tier)] += now - uncounted[at];
        uncounted[at] = now;
    }

    private long uncountedOf(final int chunk, final int tier) {
        final long copies = space.term(chunk, tier, Term.THICK_RX) + space.term(chunk, tier, Term.THIN_RX);
        return Math.max(copies, space.allocated(chunk, tier) - space.capacity(chunk, tier));
    }

    /**
     * Returns the bytes in a pool's tier that count against the limit on new data: allocated space, except incoming
     * copies and data beyond a chunk's capacity.
     */
    public long held(final int pool, final int tier) {
        return fill.allocated(pool, tier) - uncountedInPool[poolTierIndex(pool, tier)];
    }

    /**
     * Returns the bytes on one chunk that count against the limit on new data: allocated space, except incoming copies
     * and data beyond its capacity.
     */
    long heldOn(final int chunk, final int tier) {
        return space.allocated(chunk, tier) - uncounted[chunk * SpaceClass.TIERS + tier];
    }

    @Override
    public long lowerBound(final int pool, final int tier, final int width) {
        return left(pool, tier, width);
    }

    @Override
    public long left(final int pool, final int tier, final int width) {
        if (level(pool) == Level.NONE) {
            return Long.MAX_VALUE;
        }
        final int sum = poolTierIndex(pool, tier);
        final long inUse = widths.inUse(pool, tier) | 1L << width;
        if (limitedWidths[sum] != inUse) {
            limits[sum] = largestLimit(pool, tier, inUse);
            limitedWidths[sum] = inUse;
        }
        return limits[sum] - held(pool, tier);
    }

    /**
     * Returns the size in bytes of a hypothetical tier whose limit on new data, with the default 10% kept for rebuilds,
     * equals this tier's actual limit. The usage thresholds for moving data between tiers assume that default. Returns
     * {@link Long#MAX_VALUE} if no space is kept.
     */
    long effectiveSize(final int pool, final int tier, final int width) {
        if (level(pool) == Level.NONE) {
            return Long.MAX_VALUE;
        }
        // The limit was rounded down.
        final long limit = largestLimit(pool, tier, widths.inUse(pool, tier) | 1L << width) + width;
        return limit + Math.ceilDiv(limit, MILLION / DEFAULT_CHUNK_CAP_PPM - 1);
    }

    /**
     * Returns the largest byte limit on new data for any extent width in {@code inUse}, where bit w means extents of w
     * segments. Limits are cached per width, so no sequence of requests causes repeated scans of all chunks.
     */
    private long largestLimit(final int pool, final int tier, final long inUse) {
        long most = 0;
        for (long left = inUse; left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            final int at = poolTierIndex(pool, tier) * WIDTHS + width;
            if (limitOfWidth[at] == UNKNOWN) {
                limitOfWidth[at] = find(pool, tier, width);
            }
            most = Math.max(most, limitOfWidth[at]);
        }
        return most;
    }

    private long find(final int pool, final int tier, final int width) {
        final boolean nodesApart = nodesApart(config);
        final long withoutWorst = usable.find(pool, tier, level(pool), nodesApart, width);
        final long all = usable.find(pool, tier, Level.NONE, nodesApart, width);
        final long minimalPoolLimit = minimalPoolLimit(pool, tier, nodesApart, width, withoutWorst);
        return Math.max(
                ConfigTable.share(
                        Math.max(withoutWorst, minimalPoolLimit), MILLION - config.value(Setting.HEADROOM_PROTECT_PPM)),
                ConfigTable.share(all, MILLION - capPpm(pool)));
    }

    private Level level(final int pool) {
        return Level.of(config.value(Setting.REBUILD_HEADROOM, pool));
    }

    private long capPpm(final int pool) {
        final long configured = config.value(Setting.REBUILD_HEADROOM_MAX_PPM, pool);
        return configured != 0 ? configured : level(pool) == Level.CHUNK ? DEFAULT_CHUNK_CAP_PPM : MILLION;
    }

    /**
     * Returns a floor for the limit on new data, so that adding nodes never lowers it. The floor is the most bytes that
     * would fit if the pool had only one of its failure domains and {@code width - 1} other hosts: such a pool could
     * not rebuild that domain, and would keep no space for it.
     *
     * @param width the segments per extent.
     * @param found the limit so far, which is returned if it is larger.
     */
    private long minimalPoolLimit(
            final int pool, final int tier, final boolean nodesApart, final int width, final long found) {
        final long others = sumOfLargest(pool, tier, nodesApart, width - 1, RowTable.NONE, RowTable.NONE);
        final Level level = level(pool);
        long most = found;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = level == Level.CHUNK ? start + 1 : order.end(start, level.ordinal() - 2);
            if (size(start, end, tier) + others > most) {
                sumOfLargest(pool, tier, nodesApart, width - 1, start, end);
                int count = width - 1;
                int endOfHost;
                for (int host = start; host < end; host = endOfHost) {
                    endOfHost = Math.min(end, endOfHost(host, nodesApart));
                    hostSizes[count++] = size(host, endOfHost, tier);
                }
                most = Math.max(most, width * FittingExtents.count(hostSizes, count, width));
            }
        }
        return most;
    }

    /**
     * Stores the capacities of the {@code count} largest hosts in {@link #hostSizes} and returns their sum. Skips hosts
     * with a chunk in the given position range.
     */
    private long sumOfLargest(
            final int pool, final int tier, final boolean nodesApart, final int count, final int from, final int to) {
        Arrays.fill(hostSizes, 0, count, 0);
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfHost(start, nodesApart);
            if (end <= from || start >= to) {
                insert(size(start, end, tier), count);
            }
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += hostSizes[i];
        }
        return sum;
    }

    private int endOfHost(final int start, final boolean nodesApart) {
        return nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
    }

    private long size(final int start, final int end, final int tier) {
        long size = 0;
        for (int position = start; position < end; position++) {
            size += space.capacity(order.chunk(position), tier);
        }
        return size;
    }

    /** Inserts a size into the descending list of the {@code count} largest sizes. */
    private void insert(final long size, final int count) {
        int at = count;
        while (at > 0 && hostSizes[at - 1] < size) {
            at--;
        }
        if (at < count) {
            System.arraycopy(hostSizes, at, hostSizes, at + 1, count - at - 1);
            hostSizes[at] = size;
        }
    }

    /** Returns true if an extent's segments must be on different nodes, or false if different chunks suffice. */
    public static boolean nodesApart(final ConfigTable config) {
        return config.value(Setting.MIN_SPREAD) != 0;
    }

    private static int poolTierIndex(final int pool, final int tier) {
        return pool * SpaceClass.TIERS + tier;
    }

    /** Recomputes each pool's bytes that are exempt from the limit on new data, and checks the stored sums. */
    void verify() {
        final long[] expected = new long[uncountedInPool.length];
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                expected[poolTierIndex(chunks.pool(chunk), tier)] += uncountedOf(chunk, tier);
            }
        }
        for (int sum = 0; sum < expected.length; sum++) {
            Invariant.checkEquals(expected[sum], uncountedInPool[sum], "uncounted bytes of a pool", sum);
        }
    }
}
