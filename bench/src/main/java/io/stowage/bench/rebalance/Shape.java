package io.stowage.bench.rebalance;

/**
 * The topology of a 60 % full cluster, and the change that causes data to move.
 *
 * @param nodes the nodes per rack.
 * @param chunks the chunks per node.
 * @param unitExtents the capacity of the smallest chunk in extents.
 * @param sizes 1 for equal chunks, or 3 for sizes mixed 1:2:4.
 * @param count the number of nodes or chunks that the change affects.
 * @param isCoded whether extents use EC 4+2 instead of three replicas.
 */
record Shape(int racks, int nodes, int chunks, int unitExtents, int sizes, Change change, int count, boolean isCoded) {
    static final long EXTENT_BYTES = 256L << 20;
    static final int EC_DATA = 4;
    static final int EC_PARITY = 2;
    static final int REPLICAS = 3;

    /** The cause of data movement. */
    enum Change {
        /** Empty nodes join the racks in rotation. */
        NODES_JOIN,
        /** An empty rack joins. */
        RACK_JOINS,
        /** Chunks start up to 20 % above or below their fair share. */
        SKEW,
        /** Chunks in different racks are drained. */
        CHUNKS_LEAVE,
        /** Nodes in different racks are drained. */
        NODES_LEAVE,
        /** A rack is drained. */
        RACK_LEAVES
    }

    int width() {
        return isCoded ? EC_DATA + EC_PARITY : REPLICAS;
    }

    long segmentBytes() {
        return isCoded ? EXTENT_BYTES / EC_DATA : EXTENT_BYTES;
    }
}
