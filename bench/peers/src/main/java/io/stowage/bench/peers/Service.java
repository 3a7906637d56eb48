package io.stowage.bench.peers;

import java.io.IOException;
import java.util.List;

/** The service of another system as a whole, with its log on a disk, among made-up data nodes. */
interface Service extends AutoCloseable {
    /** Of a block, as of an extent of Stowage in the same comparison: so small that the cluster does not fill up. */
    long BLOCK_BYTES = 1 << 20;

    /** Replicas of every block. */
    int REPLICAS = 3;

    /** One thread's way to ask. */
    @FunctionalInterface
    interface Client {
        /** Returns once so many blocks are placed, each on different nodes, and answered; throws otherwise. */
        void place(int blocks) throws IOException;
    }

    /** Short of nodes, a service may answer with fewer replicas instead of refusing. */
    static void requireDistinct(final List<?> nodes) {
        if (nodes.size() != REPLICAS
                || nodes.get(0).equals(nodes.get(1))
                || nodes.get(0).equals(nodes.get(2))
                || nodes.get(1).equals(nodes.get(2))) {
            throw new PeerException("a block was not placed on three nodes, but on " + nodes);
        }
    }

    /** Prepares a client for one turn, off the clock. */
    Client client() throws IOException;

    /** Drops what the clients of a turn have made, off the clock. */
    void clear() throws IOException;

    /** Records that its log got so far. */
    long records();

    /** Times that it forced its log so far. */
    long syncs();

    @Override
    void close();
}
