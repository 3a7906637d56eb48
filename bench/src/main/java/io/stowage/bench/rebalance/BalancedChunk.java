package io.stowage.bench.rebalance;

/** The actual state of a simulated chunk. Its id in the engine is its index plus one. */
final class BalancedChunk {
    final int index;
    final int node;
    final int rack;
    final long capacityBytes;
    long storedBytes;
    int segments;
    boolean isDraining;
    double slowness = 1;
    long unresponsiveUntilMs;
    long fence = -1;

    BalancedChunk(final int index, final int node, final int rack, final long capacityBytes) {
        this.index = index;
        this.node = node;
        this.rack = rack;
        this.capacityBytes = capacityBytes;
    }

    int id() {
        return index + 1;
    }

    double fill() {
        return (double) storedBytes / capacityBytes;
    }
}
