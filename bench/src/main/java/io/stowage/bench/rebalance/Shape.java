package io.stowage.bench.rebalance;

/**
 * A cluster that is 60 % full, and what changes in it.
 *
 * @param nodes       in each rack.
 * @param chunks      on each node.
 * @param unitExtents capacity of the smallest chunk, in extents.
 * @param sizes       1: all chunks are equal; 3: they are sized 1:2:4.
 * @param count       how many nodes or chunks the change is about.
 * @param isCoded     EC 4+2, not three replicas.
 */
record Shape(int racks, int nodes, int chunks, int unitExtents, int sizes, Change change, int count, boolean isCoded) {
    static final long EXTENT_BYTES = 256L << 20;
    static final int EC_DATA = 4;
    static final int EC_PARITY = 2;
    static final int REPLICAS = 3;

    /** Why anything has to move. */
    enum Change {
        /** Empty nodes join, one rack after the other. */
        NODES_JOIN,
        /** An empty rack joins. */
        RACK_JOINS,
        /** Chunks were filled up to a fifth more or less than their share. */
        SKEW,
        /** Chunks are drained, each in another rack. */
        CHUNKS_LEAVE,
        /** Nodes are drained, each in another rack. */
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
