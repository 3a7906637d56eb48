package io.stowage.engine.former;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.PoolTable;
import java.util.Arrays;

/**
 * Computes the free space left after rebuilding lost chunks, assuming the worst locations of their segments' siblings
 * (feature level 2).
 *
 * <p>An extent of width w has its segments on different <i>hosts</i>: nodes, or chunks if they may share a node. A lost
 * segment cannot be rebuilt if its w - 1 siblings occupy the only hosts with free space. The engine does not know where
 * extents are, but it can bound the lost segments that have siblings on k given hosts. For each k below w, these must
 * fit in the free space <i>outside</i> the k emptiest hosts. Their size is at most the lost data, and at most:
 *
 * <pre>
 *  (data on the lost hosts and the k - g * data outside) / (k + 1 - g * (w - k - 1))
 * </pre>
 *
 * <p>The formula uses the k fullest hosts, so that the bound changes by no more than the data added or removed.
 *
 * <p>Each such extent has k + 1 segments on those hosts and w - k - 1 outside. If only s hosts are outside, fewer than
 * the narrowest width n, every other extent has at least n - s segments on the k + 1 hosts. That is g = (n - s) / s per
 * segment outside; otherwise g is 0.
 *
 * <p>A margin of one sixteenth covers segments that use this space although they could have gone elsewhere.
 */
final class RebuildRoom {
    /** The result if fewer hosts remain than an extent needs, so that nothing can be rebuilt. */
    static final long TOO_FEW_UNITS = Long.MIN_VALUE;

    private static final int MARGIN = 16;

    private final TopologyOrder order;
    private final PoolTable pools;
    private final Shares shares;
    private final boolean[] isLost;
    private final long[] roomiest = new long[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final long[] fullest = new long[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final LargestUnits roomiestOfAll = new LargestUnits();
    private final LargestUnits fullestOfAll = new LargestUnits();
    private long roomApart;
    private long roomOfAll;
    private long heldOfAll;
    private int takersOfAll;
    private int unitsOfAll;

    /** Supplies the per-chunk values for the calculation. */
    interface Shares {
        /** Returns whether the chunk is eligible and offers the tier. */
        boolean takes(int chunk, int tier);

        /** Returns the bytes that an eligible chunk can still take for rebuilds, rounded down to whole extents. */
        long room(int chunk, int tier);

        /** Returns the bytes that would have to be reserved elsewhere if the chunk were lost. */
        long held(int chunk, int tier);
    }

    RebuildRoom(final TopologyOrder order, final PoolTable pools, final Shares shares, final int chunks) {
        this.order = order;
        this.pools = pools;
        this.shares = shares;
        isLost = new boolean[chunks];
    }

    /** Marks or unmarks the chunks of a position range as lost. */
    void lose(final int from, final int to, final boolean isGone) {
        Arrays.fill(isLost, from, to, isGone);
    }

    /**
     * Computes the pool's totals with no chunk lost, so that {@link #leftWithout} need not scan all chunks.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     */
    void sum(final int pool, final int tier, final boolean nodesApart) {
        roomOfAll = heldOfAll = 0;
        takersOfAll = unitsOfAll = 0;
        roomiestOfAll.clear();
        fullestOfAll.clear();
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfUnit(start, nodesApart);
            long roomHere = 0;
            long heldHere = 0;
            boolean takes = false;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                final boolean takesHere = shares.takes(chunk, tier);
                takes |= takesHere;
                roomHere += takesHere ? shares.room(chunk, tier) : 0;
                heldHere += shares.held(chunk, tier);
            }
            roomOfAll += roomHere;
            heldOfAll += heldHere;
            takersOfAll += takes ? 1 : 0;
            unitsOfAll++;
            roomiestOfAll.add(start, roomHere);
            fullestOfAll.add(start, heldHere);
        }
    }

    /**
     * Like {@link #left} with one domain lost, but uses the totals from {@link #sum} and scans only that domain.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     * @return bytes, negative if not everything can be rebuilt, or {@link #TOO_FEW_UNITS}.
     */
    long leftWithout(final int from, final int to, final int pool, final int tier, final boolean nodesApart) {
        final int width = Math.max(1, pools.width(pool, tier));
        final int first = nodesApart ? order.start(from, TopologyOrder.NODE) : from;
        long room = roomOfAll;
        long held = heldOfAll;
        long lost = 0;
        int takers = takersOfAll;
        int units = unitsOfAll;
        int end;
        int touched = 0;
        for (int start = first; start < to; start = end) {
            end = endOfUnit(start, nodesApart);
            boolean took = false;
            boolean takes = false;
            int gone = 0;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                final boolean takesHere = shares.takes(chunk, tier);
                took |= takesHere;
                if (position >= from && position < to) {
                    gone++;
                    final long heldHere = shares.held(chunk, tier);
                    lost += heldHere;
                    held -= heldHere;
                    room -= takesHere ? shares.room(chunk, tier) : 0;
                } else {
                    takes |= takesHere;
                }
            }
            takers -= took && !takes ? 1 : 0;
            units -= gone == end - start ? 1 : 0;
            touched++;
        }
        if (touched + width - 1 > LargestUnits.KEPT) {
            // Fall back to a full scan. Only a few domains can be this large.
            lose(from, to, true);
            final long left = left(pool, tier, nodesApart);
            lose(from, to, false);
            return left;
        }
        roomiestOfAll.copyWithout(first, to, roomiest, width - 1);
        fullestOfAll.copyWithout(first, to, fullest, width - 1);
        return takers < width ? TOO_FEW_UNITS : least(room, held, lost, units, width, pools.narrowest(pool, tier));
    }

    private int endOfUnit(final int start, final boolean nodesApart) {
        return nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
    }

    /**
     * Returns how much new data fits while the chunks marked as lost can still be rebuilt.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     * @return bytes, negative if not everything can be rebuilt, or {@link #TOO_FEW_UNITS}.
     */
    long left(final int pool, final int tier, final boolean nodesApart) {
        final int width = Math.max(1, pools.width(pool, tier));
        long room = 0;
        long held = 0;
        long lost = 0;
        int takers = 0;
        int units = 0;
        Arrays.fill(roomiest, 0, width, 0);
        Arrays.fill(fullest, 0, width, 0);
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfUnit(start, nodesApart);
            long roomHere = 0;
            long heldHere = 0;
            long lostHere = 0;
            boolean takes = false;
            int gone = 0;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                if (isLost[position]) {
                    gone++;
                    lostHere += shares.held(chunk, tier);
                } else {
                    final boolean takesHere = shares.takes(chunk, tier);
                    takes |= takesHere;
                    roomHere += takesHere ? shares.room(chunk, tier) : 0;
                    heldHere += shares.held(chunk, tier);
                }
            }
            room += roomHere;
            held += heldHere;
            lost += lostHere;
            takers += takes ? 1 : 0;
            units += gone < end - start ? 1 : 0;
            if (gone == 0) {
                // A node with a lost chunk holds no sibling of the lost segments, so its free space is always usable.
                sort(roomiest, roomHere, width - 1);
                sort(fullest, heldHere, width - 1);
            }
        }
        return takers < width ? TOO_FEW_UNITS : least(room, held, lost, units, width, pools.narrowest(pool, tier));
    }

    private long least(
            final long room, final long held, final long lost, final int units, final int width, final int narrowest) {
        long least = Long.MAX_VALUE;
        long heldApart = held;
        roomApart = room;
        for (int k = 0; k < width; k++) {
            final int apart = units - k;
            long there = (lost + held - heldApart) / (k + 1);
            if (apart > 0 && apart < narrowest) {
                final int more = narrowest - apart;
                final long among = apart * (lost + held - heldApart) - more * heldApart;
                final int each = apart * (k + 1) - more * (width - k - 1);
                there = each > 0 ? Math.max(0, among) / each : lost;
            }
            final long needed = Math.min(lost, there);
            least = Math.min(least, roomApart - needed - (width == 1 ? 0 : margin(needed)));
            if (k < width - 1) {
                roomApart -= roomiest[k];
                heldApart -= fullest[k];
            }
        }
        return least;
    }

    /** Returns the safety margin added to the bytes that may need rebuilding. */
    static long margin(final long needed) {
        return needed / MARGIN;
    }

    /**
     * Returns the free bytes outside the w - 1 emptiest hosts in the last calculation, where w is the largest width.
     */
    long roomApart() {
        return roomApart;
    }

    /** Inserts a value into the descending list of the {@code count} largest values. */
    private static void sort(final long[] largest, final long each, final int count) {
        long value = each;
        for (int i = 0; i < count && value > largest[count - 1]; i++) {
            if (value > largest[i]) {
                final long smaller = largest[i];
                largest[i] = value;
                value = smaller;
            }
        }
    }
}
