package io.stowage.bench.load;

/** A system under test that places extents with three replicas. It runs until it is closed. */
interface Allocator extends AutoCloseable {
    /**
     * Sends requests for the given time, and returns the counts.
     *
     * @throws io.stowage.bench.harness.BenchException if the system refuses, picks a node twice, or has stopped.
     */
    Turn measure(Demand demand, long sliceNs);

    /** Returns whether a measurement interval had enough log records and syncs for every reply to be durable. */
    default boolean isDurable(final Turn turn, final Demand demand) {
        return turn.isDurable(demand);
    }

    @Override
    void close();
}
