package io.stowage.engine.candidate;

import io.stowage.engine.table.RowTable;

/**
 * Computes how many extents fit in a pool's free space, and how much of that space is <i>stranded</i>: unusable on one
 * node because the others lack space for the sibling segments. It scans every chunk, so it is used only for queries.
 */
public final class UsableFreeSpace {
    private final TopologyOrder order;
    private final FreeBytesAt freeBytesAt;
    private final long[] freeSegments;
    private final int[] starts;
    private int nodes;
    private long extentBytes = 1;
    private long strandedBytes;
    private long strandedOnNodeBytes;
    private long missingBytes;
    private int strandedNode = RowTable.NONE;

    /** Supplies the free space of the chunk at a topology position. */
    @FunctionalInterface
    interface FreeBytesAt {
        /** Returns the bytes available to new data. */
        long at(int position, int tier);
    }

    UsableFreeSpace(final TopologyOrder order, final FreeBytesAt freeBytesAt, final int chunks) {
        this.order = order;
        this.freeBytesAt = freeBytesAt;
        freeSegments = new long[chunks];
        starts = new int[chunks];
    }

    /**
     * Counts the whole segments of size {@code bytes} that fit on each node, or on each chunk if segments may share a
     * node.
     */
    void measure(final int pool, final int tier, final boolean nodesApart, final long bytes) {
        extentBytes = bytes;
        nodes = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            long segments = 0;
            for (int position = start; position < end; position++) {
                segments += freeBytesAt.at(position, tier) / bytes;
            }
            starts[nodes] = start;
            freeSegments[nodes++] = segments;
        }
    }

    /** Returns how many extents of {@code width} segments fit, at the segment size last measured. */
    long extents(final int width) {
        return nodes == 0 ? 0 : FittingExtents.count(freeSegments, nodes, width);
    }

    /**
     * Computes the free space that extents of {@code width} segments cannot use because other nodes lack space for
     * their remaining segments, and finds the node with most of it.
     */
    void findStranded(final int width) {
        final long fitting = extents(width);
        strandedBytes = strandedOnNodeBytes = missingBytes = 0;
        strandedNode = RowTable.NONE;
        long most = fitting;
        for (int node = 0; node < nodes; node++) {
            strandedBytes += Math.max(0, freeSegments[node] - fitting) * extentBytes;
            if (freeSegments[node] > most) {
                most = freeSegments[node];
                strandedNode = starts[node];
            }
        }
        if (strandedNode != RowTable.NONE) {
            strandedOnNodeBytes = (most - fitting) * extentBytes;
            long matched = 0;
            for (int node = 0; node < nodes; node++) {
                matched += Math.min(freeSegments[node], most);
            }
            missingBytes = (width * most - matched) * extentBytes;
        }
    }

    /** {@return the free bytes that are unusable because other nodes lack space for the sibling segments} */
    public long strandedBytes() {
        return strandedBytes;
    }

    /**
     * {@return the first topology position of the node with the most free space that is unusable because other nodes
     * lack space for the sibling segments, or {@link RowTable#NONE}}
     */
    public int strandedNode() {
        return strandedNode;
    }

    /**
     * {@return the free bytes on {@link #strandedNode} that are unusable because other nodes lack space for the sibling
     * segments}
     */
    public long strandedOnNodeBytes() {
        return strandedOnNodeBytes;
    }

    /**
     * {@return the total free bytes that other nodes would have to gain before extents could use all free space on
     * {@link #strandedNode}, or 0 if there is no such node}
     */
    public long missingBytes() {
        return missingBytes;
    }
}
