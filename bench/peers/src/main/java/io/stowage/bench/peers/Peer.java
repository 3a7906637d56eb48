package io.stowage.bench.peers;

/**
 * Another system's placement policy, with one node per chunk. Chunks are indexed from zero in the order in which they
 * were added.
 *
 * <p>Not thread-safe.
 */
public interface Peer extends AutoCloseable {
    /**
     * Registers a node.
     *
     * @param usedBytes the bytes in use; a value above the capacity counts as full.
     */
    void add(Place place, long capacityBytes, long usedBytes);

    /**
     * Reports a node's usage to the policy, as a heartbeat would.
     *
     * @param usedBytes the bytes in use; a value above the capacity counts as full.
     */
    void report(int chunk, long usedBytes);

    /**
     * Chooses nodes for the replicas of one extent. Only this method is timed.
     *
     * @return the number of nodes chosen; 0 if the policy refused.
     */
    int choose(int replicas, long segmentBytes);

    /**
     * Returns the chunk index of one replica of the last decision.
     *
     * @param replica an index below the result of {@link #choose}.
     */
    int chosen(int replica);

    /** Records the last decision as a pending write, if the system tracks those. */
    default void accept() {}

    @Override
    void close();
}
