package io.stowage.engine.candidate;

import io.stowage.engine.Limits;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;

/**
 * How far new data may fill a tier of a pool, so that a lost chunk, node, brick or rack can be rebuilt. A refused write stops its users, and a rebuild that is not
 * whole is a warning: so this has a price that it never exceeds. New data is refused above the largest of
 *
 * <pre>
 *  what fits without the worst domain
 *  what fits if each chunk leaves the share free that a rebuild may cost ({@link Setting#REBUILD_HEADROOM_MAX_PPM})
 *  what fits on as few nodes as an extent needs: nothing could be rebuilt there, and a further node takes nothing away
 * </pre>
 *
 * <p>Each grows with the site, and none depends on what the chunks hold or how they are. So it is found when chunks, their sizes, the settings or the widths of extents
 * change, and a decision compares two numbers. Of several widths in use the one with the largest limit counts.
 *
 * <p>Against it counts what the chunks hold, thin data as it was written. Copies under way are counted where they are read, and a chunk that has shrunk for no more than
 * its size.
 */
public final class RebuildHeadroom implements NewDataLimit {
    /** What may be lost. */
    public enum Level {
        /** Nothing is kept. */
        NONE,
        /** A chunk. */
        CHUNK,
        /** A node with all its chunks. */
        NODE,
        /** A chassis; a node that has none stands for itself. */
        BRICK,
        /** A rack. */
        RACK;

        private static final Level[] LEVELS = values();

        /** A level by the value of its setting. */
        public static Level of(final long value) {
            return LEVELS[(int) value];
        }
    }

    private static final long MILLION = 1_000_000;

    /** What a rebuild may cost if nobody says so: a tenth for a chunk, and any price for whoever asks for more than the default. */
    private static final long PRICE_OF_CHUNK_PPM = 100_000;

    private static final long UNKNOWN = -1;
    private static final int WIDTHS = Limits.MAX_SEGMENTS_PER_EXTENT + 1;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ExtentWidthTable widths;
    private final TopologyOrder order;
    private final PoolFill fill;
    private final UsableCapacity usable;

    /** Of each chunk's tier and of each pool's: allocated there, and not counted. */
    private final long[] uncounted;

    private final long[] uncountedInPool;

    /** Of each pool's tier: the limit, and the widths for which it was found. */
    private final long[] limits;

    private final long[] limitedWidths;
    private final long[] limitOfWidth;
    private final long[] rooms;
    private Level level = Level.NONE;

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
        rooms = new long[chunks.capacity() + WIDTHS];
    }

    /** Starts anew: chunks are added one by one. */
    void clear() {
        level = Level.of(config.value(Setting.REBUILD_HEADROOM));
        Arrays.fill(uncounted, 0);
        Arrays.fill(uncountedInPool, 0);
        Arrays.fill(limitedWidths, 0);
        Arrays.fill(limitOfWidth, UNKNOWN);
    }

    /** A chunk's capacity is another one. */
    void capacityChanged(final int pool, final int tier) {
        final int sum = sumAt(pool, tier);
        limitedWidths[sum] = 0;
        Arrays.fill(limitOfWidth, sum * WIDTHS, (sum + 1) * WIDTHS, UNKNOWN);
    }

    /** A chunk that is near a limit, was near one, or takes copies, holds something else. */
    void changed(final int chunk, final int tier) {
        final int at = chunk * SpaceClass.TIERS + tier;
        final long now = uncountedOf(chunk, tier);
        uncountedInPool[sumAt(chunks.pool(chunk), tier)] += now - uncounted[at];
        uncounted[at] = now;
    }

    private long uncountedOf(final int chunk, final int tier) {
        final long copies = space.term(chunk, tier, Term.THICK_RX) + space.term(chunk, tier, Term.THIN_RX);
        return Math.max(copies, space.allocated(chunk, tier) - space.capacity(chunk, tier));
    }

    /** What counts of the data that a tier of a pool holds, bytes. */
    public long held(final int pool, final int tier) {
        return fill.allocated(pool, tier) - uncountedInPool[sumAt(pool, tier)];
    }

    /** The same of a chunk. */
    long heldOn(final int chunk, final int tier) {
        return space.allocated(chunk, tier) - uncounted[chunk * SpaceClass.TIERS + tier];
    }

    @Override
    public long known(final int pool, final int tier, final int width) {
        return left(pool, tier, width);
    }

    @Override
    public long left(final int pool, final int tier, final int width) {
        if (level == Level.NONE) {
            return Long.MAX_VALUE;
        }
        final int sum = sumAt(pool, tier);
        final long inUse = widths.inUse(pool, tier) | 1L << width;
        if (limitedWidths[sum] != inUse) {
            limits[sum] = largestLimit(pool, tier, inUse);
            limitedWidths[sum] = inUse;
        }
        return limits[sum] - held(pool, tier);
    }

    /** The size of a tier whose default headroom would refuse new data at the same amount, bytes. The thresholds of the modes allow for that much headroom only. */
    long effectiveSize(final int pool, final int tier, final int width) {
        if (level == Level.NONE) {
            return Long.MAX_VALUE;
        }
        // The limit was rounded down.
        final long limit = largestLimit(pool, tier, widths.inUse(pool, tier) | 1L << width) + width;
        return limit + Math.ceilDiv(limit, MILLION / PRICE_OF_CHUNK_PPM - 1);
    }

    /** What is found for a width is kept, so that no sequence of requests costs a look at all chunks each time. */
    private long largestLimit(final int pool, final int tier, final long inUse) {
        long most = 0;
        for (long left = inUse; left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            final int at = sumAt(pool, tier) * WIDTHS + width;
            if (limitOfWidth[at] == UNKNOWN) {
                limitOfWidth[at] = find(pool, tier, width);
            }
            most = Math.max(most, limitOfWidth[at]);
        }
        return most;
    }

    private long find(final int pool, final int tier, final int width) {
        final boolean nodesApart = nodesApart(config);
        final long withoutWorst = usable.find(pool, tier, level, nodesApart, width);
        final long all = usable.find(pool, tier, Level.NONE, nodesApart, width);
        final long beyondRebuild = beyondRebuild(pool, tier, nodesApart, width, withoutWorst);
        return Math.max(
                ConfigTable.share(
                        Math.max(withoutWorst, beyondRebuild), MILLION - config.value(Setting.HEADROOM_PROTECT_PPM)),
                ConfigTable.share(all, MILLION - pricePpm()));
    }

    private long pricePpm() {
        final long told = config.value(Setting.REBUILD_HEADROOM_MAX_PPM);
        return told != 0 ? told : level == Level.CHUNK ? PRICE_OF_CHUNK_PPM : MILLION;
    }

    /**
     * What fits on a domain and on one node less than an extent needs: were it all there is, nothing could be rebuilt without the domain, and nothing would be kept. So what joins it
     * takes nothing away either. Only domains are looked at that can have more than was found already, which in a large pool is none.
     */
    private long beyondRebuild(
            final int pool, final int tier, final boolean nodesApart, final int width, final long found) {
        final long others = sumOfLargest(pool, tier, nodesApart, width - 1, RowTable.NONE, RowTable.NONE);
        long most = found;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = level == Level.CHUNK ? start + 1 : order.end(start, level.ordinal() - 2);
            if (size(start, end, tier) + others > most) {
                sumOfLargest(pool, tier, nodesApart, width - 1, start, end);
                int count = width - 1;
                int endOfUnit;
                for (int unit = start; unit < end; unit = endOfUnit) {
                    endOfUnit = Math.min(end, endOfUnit(unit, nodesApart));
                    rooms[count++] = size(unit, endOfUnit, tier);
                }
                most = Math.max(most, width * FittingExtents.count(rooms, count, width));
            }
        }
        return most;
    }

    /** Collects the largest nodes, or chunks where segments may share a node, apart from those with a chunk in an interval. */
    private long sumOfLargest(
            final int pool, final int tier, final boolean nodesApart, final int count, final int from, final int to) {
        Arrays.fill(rooms, 0, count, 0);
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfUnit(start, nodesApart);
            if (end <= from || start >= to) {
                insert(size(start, end, tier), count);
            }
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += rooms[i];
        }
        return sum;
    }

    private int endOfUnit(final int start, final boolean nodesApart) {
        return nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
    }

    private long size(final int start, final int end, final int tier) {
        long size = 0;
        for (int position = start; position < end; position++) {
            size += space.capacity(order.chunk(position), tier);
        }
        return size;
    }

    /** Keeps the largest in order. */
    private void insert(final long size, final int count) {
        int at = count;
        while (at > 0 && rooms[at - 1] < size) {
            at--;
        }
        if (at < count) {
            System.arraycopy(rooms, at, rooms, at + 1, count - at - 1);
            rooms[at] = size;
        }
    }

    /** Whether no two segments of an extent share a node: false: no two share a chunk. */
    public static boolean nodesApart(final ConfigTable config) {
        return config.value(Setting.MIN_SPREAD) != 0;
    }

    private static int sumAt(final int pool, final int tier) {
        return pool * SpaceClass.TIERS + tier;
    }

    /** Recomputes what does not count. */
    void verify() {
        final long[] expected = new long[uncountedInPool.length];
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                expected[sumAt(chunks.pool(chunk), tier)] += uncountedOf(chunk, tier);
            }
        }
        for (int sum = 0; sum < expected.length; sum++) {
            Invariant.checkEquals(expected[sum], uncountedInPool[sum], "uncounted bytes of a pool", sum);
        }
    }
}
