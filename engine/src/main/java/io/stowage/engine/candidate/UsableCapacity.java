package io.stowage.engine.candidate;

import io.stowage.engine.candidate.RebuildHeadroom.Level;

/**
 * Computes how much of a pool's capacity extents of one width can use, optionally after its worst failure domain is
 * lost. An extent of width w puts one segment on each of w <i>hosts</i>: nodes, or chunks if segments may share a node.
 * Capacity on one host that the others cannot match is therefore unusable:
 *
 * <pre>
 *  usable = w * n   for the largest n with   sum of min(size, n) over the remaining hosts  &gt;=  w * n
 *
 *    host sizes 8 2 2 2, w = 3:   n = 3:  3 + 2 + 2 + 2 = 9 = 3 * 3      9 of 14 can be used
 * </pre>
 *
 * The left side is concave in n, so Newton's method finds n from above. At most w hosts are capped at n; if none is,
 * all capacity is usable. The lost domain is the one whose loss costs most at that n. With fewer than w hosts left,
 * nothing is usable.
 */
public final class UsableCapacity {
    private final TopologyOrder order;
    private final CapacityAt capacity;
    private int tier;
    private Level lost = Level.NONE;
    private boolean nodesApart;
    private long below;
    private int capped;
    private long largestHost;
    private long worst;
    private long worstBelow;
    private int worstCapped;
    private long remainingBytes;

    /** Supplies the capacity of the chunk at a topology position. */
    @FunctionalInterface
    public interface CapacityAt {
        /** {@return the capacity in bytes, or 0 to ignore the chunk} */
        long at(int position, int tier);
    }

    public UsableCapacity(final TopologyOrder order, final CapacityAt capacity) {
        this.order = order;
        this.capacity = capacity;
    }

    /**
     * Returns the bytes that extents could fill in the pool's tier after the most costly loss of one failure domain of
     * {@code level}, or with no loss for {@code NONE}. Returns 0 if too few hosts remain.
     *
     * @param needsDistinctNodes whether an extent's segments must be on different nodes.
     * @param width the segments per extent, at least 1.
     */
    public long find(
            final int pool, final int tierCode, final Level level, final boolean needsDistinctNodes, final int width) {
        tier = tierCode;
        lost = level;
        nodesApart = needsDistinctNodes;
        largestHost = 0;
        scan(pool, Long.MAX_VALUE);
        remainingBytes = below - worstBelow;
        long cap = largestHost;
        boolean isCapped = false;
        while (cap > 0) {
            scan(pool, cap);
            final long belowLeft = below - worstBelow;
            final int cappedLeft = capped - worstCapped;
            if (cappedLeft >= width || belowLeft / (width - cappedLeft) >= cap) {
                return isCapped ? width * cap : remainingBytes;
            }
            cap = belowLeft / (width - cappedLeft);
            isCapped = true;
        }
        return 0;
    }

    /**
     * Returns the tier's capacity in bytes, usable or not, minus that of its largest failure domain of the level passed
     * to the last {@link #find}. Nothing is subtracted for level {@code NONE}.
     */
    public long remainingBytes() {
        return remainingBytes;
    }

    /** Sums the hosts' sizes, each capped at {@code cap}, and finds the domain that contributes most to the sum. */
    private void scan(final int pool, final long cap) {
        below = 0;
        capped = 0;
        worst = 0;
        worstBelow = 0;
        worstCapped = 0;
        long domainBelow = 0;
        int domainCapped = 0;
        int end = 0;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            long hostBytes = 0;
            long largestChunk = 0;
            for (int position = start; position < end; position++) {
                final long bytes = capacity.at(position, tier);
                hostBytes += bytes;
                largestChunk = Math.max(largestChunk, bytes);
            }
            largestHost = Math.max(largestHost, hostBytes);
            final int isCapped = hostBytes >= cap ? 1 : 0;
            below += isCapped == 1 ? 0 : hostBytes;
            capped += isCapped;
            if (lost == Level.CHUNK) {
                considerChunk(hostBytes, largestChunk, cap);
            } else if (lost != Level.NONE) {
                if (order.start(start, lost.ordinal() - 2) == start) {
                    domainBelow = 0;
                    domainCapped = 0;
                }
                domainBelow += isCapped == 1 ? 0 : hostBytes;
                domainCapped += isCapped;
                consider(domainBelow, domainCapped, cap);
            }
        }
    }

    private void considerChunk(final long hostBytes, final long chunk, final long cap) {
        final long left = hostBytes - chunk;
        if (hostBytes < cap) {
            consider(chunk, 0, cap);
        } else if (left < cap) {
            consider(-left, 1, cap);
        }
    }

    private void consider(final long bytesBelow, final int cappedHosts, final long cap) {
        final long part = bytesBelow + (cappedHosts == 0 ? 0 : cappedHosts * cap);
        if (part > worst) {
            worst = part;
            worstBelow = bytesBelow;
            worstCapped = cappedHosts;
        }
    }
}
