package io.stowage.engine.candidate;

import io.stowage.engine.state.Tables;

/**
 * The limit on new data at feature levels 1 and 2, kept so that their logs replay identically. It depends on each
 * chunk's usage, so it must be notified of every change. From level 3 on it does nothing.
 */
public interface LegacyLimit extends NewDataLimit {
    /** Creates the implementation. A factory avoids a cycle, because the implementing package depends on this one. */
    @FunctionalInterface
    interface Factory {
        LegacyLimit create(Tables tables, TopologyOrder order, PoolFill fill);
    }

    /** Resets all totals, before each chunk is added again with {@link #changed}. */
    void clear();

    /**
     * Updates the totals behind the limit on new data after a chunk's space, limits or state have changed.
     *
     * @param takesSegments whether the chunk may receive segments in this tier.
     * @param delta the change in its allocated bytes.
     */
    void changed(int chunk, int tier, int position, boolean takesSegments, long delta);

    /**
     * Adds {@code delta} bytes to the allocated total of a pool's tier. It is a cheap substitute for {@link #changed},
     * valid only if the affected chunks are eligible and stay far from all space limits.
     */
    void filled(int pool, int tier, long delta);

    /**
     * Extends the tier's recorded range of segments per extent to include {@code width}, before such extents are
     * placed, because the limit on new data depends on that range. {@link #rollBack} undoes it.
     */
    void begin(int pool, int tier, int width);

    /**
     * Restores the pool's recorded segments per extent to the values before {@link #begin}. Call it if no extent was
     * placed.
     */
    void rollBack();

    /**
     * Estimates the bytes of new data that the limit of feature level 2 still allows, assuming that they are spread
     * over all chunks. This can exceed {@link #left}, which is guaranteed whichever chunks receive them.
     */
    long fillable(int pool, int tier);

    /** Checks each pool's totals against its chunks. */
    void verify();
}
