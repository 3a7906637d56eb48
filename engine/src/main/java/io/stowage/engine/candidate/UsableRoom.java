package io.stowage.engine.candidate;

import io.stowage.engine.table.RowTable;

/**
 * How many extents the free room holds, and what of it is of no use, because one node has more than the others can match. For people: it looks at every chunk.
 */
public final class UsableRoom {
    private final TopologyOrder order;
    private final RoomAt roomAt;
    private final long[] rooms;
    private final int[] starts;
    private int nodes;
    private long extentBytes = 1;
    private long strandedBytes;
    private long strandedThere;
    private long missingBytes;
    private int strandedNode = RowTable.NONE;

    /** Room of the chunk at a position. */
    @FunctionalInterface
    interface RoomAt {
        /** Bytes of new data. */
        long at(int position, int tier);
    }

    UsableRoom(final TopologyOrder order, final RoomAt roomAt, final int chunks) {
        this.order = order;
        this.roomAt = roomAt;
        rooms = new long[chunks];
        starts = new int[chunks];
    }

    /** Adds up the room of each node, or of each chunk where segments may share a node, in whole extents. */
    void measure(final int pool, final int tier, final boolean nodesApart, final long bytes) {
        extentBytes = bytes;
        nodes = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            long segments = 0;
            for (int position = start; position < end; position++) {
                segments += roomAt.at(position, tier) / bytes;
            }
            starts[nodes] = start;
            rooms[nodes++] = segments;
        }
    }

    /**
     * Extents that fit.
     *
     * @param width segments of each, of the size of an extent.
     */
    long extents(final int width) {
        return nodes == 0 ? 0 : FittingExtents.count(rooms, nodes, width);
    }

    /** Finds what extents of a width leave over, and where most of that is. */
    void findStranded(final int width) {
        final long fitting = extents(width);
        strandedBytes = strandedThere = missingBytes = 0;
        strandedNode = RowTable.NONE;
        long most = fitting;
        for (int node = 0; node < nodes; node++) {
            strandedBytes += Math.max(0, rooms[node] - fitting) * extentBytes;
            if (rooms[node] > most) {
                most = rooms[node];
                strandedNode = starts[node];
            }
        }
        if (strandedNode != RowTable.NONE) {
            strandedThere = (most - fitting) * extentBytes;
            long matched = 0;
            for (int node = 0; node < nodes; node++) {
                matched += Math.min(rooms[node], most);
            }
            missingBytes = (width * most - matched) * extentBytes;
        }
    }

    /** {@return room of no use, bytes} */
    public long strandedBytes() {
        return strandedBytes;
    }

    /** {@return first position of the node with most of it, or {@link RowTable#NONE}} */
    public int strandedNode() {
        return strandedNode;
    }

    /** {@return what of it is there, bytes} */
    public long strandedThere() {
        return strandedThere;
    }

    /** {@return room on other nodes that would make all of that useful, bytes} */
    public long missingBytes() {
        return missingBytes;
    }
}
