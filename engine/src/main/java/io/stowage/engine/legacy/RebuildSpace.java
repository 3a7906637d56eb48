package io.stowage.engine.legacy;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.Limits;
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
final class RebuildSpace {
    /** The result if fewer hosts remain than an extent needs, so that nothing can be rebuilt. */
    static final long TOO_FEW_HOSTS = Long.MIN_VALUE;

    private static final int MARGIN = 16;

    private final TopologyOrder order;
    private final PoolTable pools;
    private final ChunkSpace shares;
    private final boolean[] isLost;
    private final long[] emptiest = new long[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final long[] fullest = new long[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final LargestHosts emptiestOfAll = new LargestHosts();
    private final LargestHosts fullestOfAll = new LargestHosts();
    private long freeOutside;
    private long totalFree;
    private long totalHeld;
    private int totalEligible;
    private int totalHosts;

    /**
     * Supplies each chunk's free and occupied space, real or hypothetical, for calculating whether a loss could be
     * rebuilt.
     */
    interface ChunkSpace {
        /**
         * Returns whether the chunk offers the tier and its state allows new segments, regardless of its free space.
         */
        boolean takes(int chunk, int tier);

        /** Returns the bytes that an eligible chunk can still take for rebuilds, rounded down to whole extents. */
        long freeBytes(int chunk, int tier);

        /** Returns the bytes that would have to be reserved elsewhere if the chunk were lost. */
        long held(int chunk, int tier);
    }

    RebuildSpace(final TopologyOrder order, final PoolTable pools, final ChunkSpace shares, final int chunks) {
        this.order = order;
        this.pools = pools;
        this.shares = shares;
        isLost = new boolean[chunks];
    }

    /**
     * Sets whether {@link #left} assumes that the chunks in a range of topology positions have failed. Their real state
     * does not change.
     */
    void markLost(final int from, final int to, final boolean isGone) {
        Arrays.fill(isLost, from, to, isGone);
    }

    /**
     * Caches the pool's totals of free space, data and hosts without assuming any failure, so that {@link #leftWithout}
     * need not scan all chunks.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     */
    void sum(final int pool, final int tier, final boolean nodesApart) {
        totalFree = totalHeld = 0;
        totalEligible = totalHosts = 0;
        emptiestOfAll.clear();
        fullestOfAll.clear();
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfHost(start, nodesApart);
            long freeHere = 0;
            long heldHere = 0;
            boolean takes = false;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                final boolean takesHere = shares.takes(chunk, tier);
                takes |= takesHere;
                freeHere += takesHere ? shares.freeBytes(chunk, tier) : 0;
                heldHere += shares.held(chunk, tier);
            }
            totalFree += freeHere;
            totalHeld += heldHere;
            totalEligible += takes ? 1 : 0;
            totalHosts++;
            emptiestOfAll.add(start, freeHere);
            fullestOfAll.add(start, heldHere);
        }
    }

    /**
     * Returns the free space that would remain for new data, in the worst case, if the failure domain at positions
     * {@code from} to {@code to} (exclusive) failed and were rebuilt. Needs the totals from {@link #sum}, so that it
     * normally scans only that domain.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     * @return bytes, negative if the rebuild might not fit, or {@link #TOO_FEW_HOSTS}.
     */
    long leftWithout(final int from, final int to, final int pool, final int tier, final boolean nodesApart) {
        final int width = Math.max(1, pools.width(pool, tier));
        final int first = nodesApart ? order.start(from, TopologyOrder.NODE) : from;
        long free = totalFree;
        long held = totalHeld;
        long lost = 0;
        int eligibleHosts = totalEligible;
        int hosts = totalHosts;
        int end;
        int touched = 0;
        for (int start = first; start < to; start = end) {
            end = endOfHost(start, nodesApart);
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
                    free -= takesHere ? shares.freeBytes(chunk, tier) : 0;
                } else {
                    takes |= takesHere;
                }
            }
            eligibleHosts -= took && !takes ? 1 : 0;
            hosts -= gone == end - start ? 1 : 0;
            touched++;
        }
        if (touched + width - 1 > LargestHosts.KEPT) {
            // Fall back to a full scan. Only a few domains can be this large.
            markLost(from, to, true);
            final long left = left(pool, tier, nodesApart);
            markLost(from, to, false);
            return left;
        }
        emptiestOfAll.copyWithout(first, to, emptiest, width - 1);
        fullestOfAll.copyWithout(first, to, fullest, width - 1);
        return eligibleHosts < width
                ? TOO_FEW_HOSTS
                : least(free, held, lost, hosts, width, pools.narrowest(pool, tier));
    }

    private int endOfHost(final int start, final boolean nodesApart) {
        return nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
    }

    /**
     * Returns the free space that would remain for new data, in the worst case, if the chunks selected with
     * {@link #markLost} failed and were rebuilt. The failure is hypothetical.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     * @return bytes, negative if the rebuild might not fit, or {@link #TOO_FEW_HOSTS}.
     */
    long left(final int pool, final int tier, final boolean nodesApart) {
        final int width = Math.max(1, pools.width(pool, tier));
        long free = 0;
        long held = 0;
        long lost = 0;
        int eligibleHosts = 0;
        int hosts = 0;
        Arrays.fill(emptiest, 0, width, 0);
        Arrays.fill(fullest, 0, width, 0);
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOfHost(start, nodesApart);
            long freeHere = 0;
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
                    freeHere += takesHere ? shares.freeBytes(chunk, tier) : 0;
                    heldHere += shares.held(chunk, tier);
                }
            }
            free += freeHere;
            held += heldHere;
            lost += lostHere;
            eligibleHosts += takes ? 1 : 0;
            hosts += gone < end - start ? 1 : 0;
            if (gone == 0) {
                // A node with a lost chunk holds no sibling of the lost segments, so its free space is always usable.
                insertSorted(emptiest, freeHere, width - 1);
                insertSorted(fullest, heldHere, width - 1);
            }
        }
        return eligibleHosts < width
                ? TOO_FEW_HOSTS
                : least(free, held, lost, hosts, width, pools.narrowest(pool, tier));
    }

    private long least(
            final long free, final long held, final long lost, final int hosts, final int width, final int narrowest) {
        long least = Long.MAX_VALUE;
        long heldOutside = held;
        freeOutside = free;
        for (int k = 0; k < width; k++) {
            final int apart = hosts - k;
            long there = (lost + held - heldOutside) / (k + 1);
            if (apart > 0 && apart < narrowest) {
                final int more = narrowest - apart;
                final long among = apart * (lost + held - heldOutside) - more * heldOutside;
                final int each = apart * (k + 1) - more * (width - k - 1);
                there = each > 0 ? Math.max(0, among) / each : lost;
            }
            final long needed = Math.min(lost, there);
            least = Math.min(least, freeOutside - needed - (width == 1 ? 0 : margin(needed)));
            if (k < width - 1) {
                freeOutside -= emptiest[k];
                heldOutside -= fullest[k];
            }
        }
        return least;
    }

    /** Returns the safety margin added to the bytes that may need rebuilding. */
    static long margin(final long needed) {
        return needed / MARGIN;
    }

    /**
     * Returns the pool's free bytes outside the w - 1 hosts with the most free space, where w is the most segments per
     * extent. It comes from the last calculation that had enough hosts, and excludes the chunks that it assumed lost.
     */
    long freeOutside() {
        return freeOutside;
    }

    /** Inserts a value into the descending list of the {@code count} largest values. */
    private static void insertSorted(final long[] largest, final long each, final int count) {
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
