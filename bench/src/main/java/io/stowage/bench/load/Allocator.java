package io.stowage.bench.load;

/** A whole system that places extents of three replicas. It runs until it is closed. */
interface Allocator extends AutoCloseable {
    /**
     * Has it asked for a slice of time.
     *
     * @throws io.stowage.bench.harness.BenchException if it refused, named a node twice, or has stopped.
     */
    Turn take(Demand demand, long sliceNs);

    /** Whether the log can have held all that was answered in a turn. */
    default boolean isDurable(final Turn turn, final Demand demand) {
        return turn.isDurable(demand);
    }

    @Override
    void close();
}
