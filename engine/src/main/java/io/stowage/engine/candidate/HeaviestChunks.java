package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.TableMemory;

/** Tracks the largest weight among each pool's eligible chunks, which is the upper bound for rejection sampling. */
final class HeaviestChunks {
    private final TopologyOrder order;
    private final MaxTree weights;
    private final int[] largest;

    HeaviestChunks(final TableMemory memory, final TopologyOrder order, final int chunks) {
        this.order = order;
        weights = new MaxTree(memory, SpaceClass.TIERS, chunks);
        largest = new int[order.pools() * SpaceClass.TIERS];
    }

    void clear() {
        weights.clear();
    }

    /**
     * Stores a chunk's sampling weight while the index is being built; pass 0 for an ineligible chunk. Call
     * {@link #finishBuild} after the last one.
     */
    void collect(final int tier, final int position, final int weight) {
        weights.collect(tier, position, weight);
    }

    /** Computes each pool's maximum from the collected weights. */
    void finishBuild() {
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            weights.buildMaxima(tier, order.count());
            for (int pool = 0; pool < order.pools(); pool++) {
                largest[pool * SpaceClass.TIERS + tier] = search(pool, tier);
            }
        }
    }

    /** Updates a chunk's weight and its pool's maximum. Pass 0 for a chunk that is no longer eligible. */
    void change(final int pool, final int tier, final int position, final int weight) {
        if (weights.value(tier, position) != weight) {
            weights.set(tier, position, weight);
            largest[pool * SpaceClass.TIERS + tier] = search(pool, tier);
        }
    }

    /**
     * Returns the largest health-weighted capacity of any eligible chunk in the pool, in MiB, or 0 if there is none.
     */
    int largest(final int pool, final int tier) {
        return largest[pool * SpaceClass.TIERS + tier];
    }

    int at(final int position, final int tier) {
        return (int) weights.value(tier, position);
    }

    /** Returns whether any chunk in a position range is eligible for the tier. */
    boolean anyIn(final int tier, final int from, final int to) {
        return weights.max(tier, from, to) > 0;
    }

    /**
     * Returns the largest sampling weight of any eligible chunk in the pool, or 0 if there is none. Unlike
     * {@link #largest}, it searches the tree instead of using the cached value.
     */
    int search(final int pool, final int tier) {
        return (int) weights.max(tier, order.poolStart(pool), order.poolEnd(pool));
    }
}
