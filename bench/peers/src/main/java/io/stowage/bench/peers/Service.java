package io.stowage.bench.peers;

import java.io.IOException;
import java.util.List;

/** Another system's whole allocation service, with its log on disk and simulated DataNodes. */
interface Service extends AutoCloseable {
    /**
     * The block size, equal to Stowage's extent size in this comparison. It is small so that the cluster does not fill
     * up.
     */
    long BLOCK_BYTES = 1 << 20;

    /** Replicas of every block. */
    int REPLICAS = 3;

    /** A client for use by one thread. */
    @FunctionalInterface
    interface Client {
        /** Allocates blocks and waits for the replies. Throws unless each block is on three distinct nodes. */
        void place(int blocks) throws IOException;
    }

    /** Throws unless there are three distinct nodes. A service may return fewer replicas instead of refusing. */
    static void requireDistinct(final List<?> nodes) {
        if (nodes.size() != REPLICAS
                || nodes.get(0).equals(nodes.get(1))
                || nodes.get(0).equals(nodes.get(2))
                || nodes.get(1).equals(nodes.get(2))) {
            throw new PeerException("a block was not placed on three nodes, but on " + nodes);
        }
    }

    /** Creates a client for one measurement. Not timed. */
    Client client() throws IOException;

    /** Deletes what the clients have created. Not timed. */
    void clear() throws IOException;

    /** Returns the number of log records written so far. */
    long records();

    /** Returns the number of log syncs so far. */
    long syncs();

    @Override
    void close();
}
