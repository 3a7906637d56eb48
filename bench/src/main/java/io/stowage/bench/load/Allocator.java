package io.stowage.bench.load;

/** A system under test that places extents with three replicas. It runs until it is closed. */
interface Allocator extends AutoCloseable {
    /**
     * Sends allocation requests for {@code sliceNs}, and returns the numbers of extents, log records and syncs.
     *
     * @param demand the number of clients, and of extents per request.
     * @throws io.stowage.bench.harness.BenchException if the system refuses, picks a node twice, or has stopped.
     */
    Turn measure(Demand demand, long sliceNs);

    /**
     * Returns whether the measurement {@code turn} shows enough log records and syncs for every reply to be durable
     * under the workload {@code demand}.
     */
    default boolean isDurable(final Turn turn, final Demand demand) {
        return turn.isDurable(demand);
    }

    @Override
    void close();
}
