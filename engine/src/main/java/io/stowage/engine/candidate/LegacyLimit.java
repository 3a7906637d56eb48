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
     * Adds {@code delta} allocated bytes on eligible chunks that are far from all limits before and after the change.
     */
    void filled(int pool, int tier, long delta);

    /**
     * Records how many segments the extents about to be placed have, so that the limit allows for this from the first
     * of them on.
     */
    void begin(int pool, int tier, int width);

    /**
     * Restores the pool's recorded segments per extent to the values before {@link #begin}. Call it if no extent was
     * placed.
     */
    void rollBack();

    /**
     * Estimates the bytes of new data that fit at feature level 2 if spread over all chunks. This can exceed
     * {@link #left}, which holds for any choice of chunks.
     */
    long fillable(int pool, int tier);

    /** Checks each pool's totals against its chunks. */
    void verify();
}
