package io.stowage.engine.former;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.PoolTable;
import java.util.Arrays;

/**
 * Whether all that is lost can be rebuilt, wherever the other segments of its extents stand.
 *
 * <p>The segments of an extent of w stand on <i>units</i> apart: nodes, or chunks where they may share a node. So a lost one finds no place where the w - 1 others have
 * the only units with room. Nobody knows which extents stand where, but only so many can stand on the lost units and on k others, and the room <i>apart</i> from these k has to do for
 * them, at worst from the k roomiest, for each k below w:
 *
 * <pre>
 *  they are at most   what is lost,   and   (held by the lost and the k - g * held apart) / (k + 1 - g * (w - k - 1))
 * </pre>
 *
 * <p>There the k count that hold most, so that the figure changes by no more than what comes and goes.
 *
 * <p>Each of them has k + 1 segments there, and w - k - 1 apart. Where only s units are apart, fewer than the n segments of the narrowest extent, every
 * other extent that stands on them has n - s segments or more with the k + 1 too, which is g = (n - s) / s for each segment apart; elsewhere g is 0.
 *
 * <p>A sixteenth is added, for segments that take room there and could have gone elsewhere.
 */
final class RebuildRoom {
    /** Fewer units are left than an extent needs: nothing can be rebuilt. */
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

    /** What counts of a chunk. */
    interface Shares {
        /** Whether it takes segments. */
        boolean takes(int chunk, int tier);

        /** What it still takes of protecting data, if it takes any: whole extents. */
        long room(int chunk, int tier);

        /** What would have to be reserved elsewhere if it were lost. */
        long held(int chunk, int tier);
    }

    RebuildRoom(final TopologyOrder order, final PoolTable pools, final Shares shares, final int chunks) {
        this.order = order;
        this.pools = pools;
        this.shares = shares;
        isLost = new boolean[chunks];
    }

    /** Counts chunks as lost, or as there again, by their positions. */
    void lose(final int from, final int to, final boolean isGone) {
        Arrays.fill(isLost, from, to, isGone);
    }

    /**
     * Looks at all chunks once, none of them lost, so that {@link #leftWithout} need not.
     *
     * @param nodesApart whether no two segments of an extent share a node.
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
     * The same as {@link #left} with one domain lost, by what {@link #sum} found: only the units of the domain are looked at.
     *
     * @param nodesApart whether no two segments of an extent share a node.
     * @return bytes; negative: not all can be rebuilt; {@link #TOO_FEW_UNITS}.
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
            // So many units are in few domains only.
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
     * What new data may take while all that is counted as lost can still be rebuilt.
     *
     * @param nodesApart whether no two segments of an extent share a node.
     * @return bytes; negative: not all can be rebuilt; {@link #TOO_FEW_UNITS}.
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
                // Else the extents that lost a segment here have no other on this node: its room is apart in any case.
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

    /** What is added to what may have to be rebuilt. */
    static long margin(final long needed) {
        return needed / MARGIN;
    }

    /** Room that was apart from the w - 1 roomiest. */
    long roomApart() {
        return roomApart;
    }

    /** Keeps the largest in order. */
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
