package io.stowage.engine.candidate;

import io.stowage.engine.state.Tables;

/**
 * The limit of new data by the rules of levels 1 and 2, for logs that were decided by them. It goes by what each chunk holds, so it hears of every change; from level 3 on
 * it does nothing.
 */
public interface FormerLimit extends NewDataLimit {
    /** Makes one: the former rules stand in a package that uses this one. */
    @FunctionalInterface
    interface Factory {
        FormerLimit create(Tables tables, TopologyOrder order, PoolFill fill);
    }

    /** Starts anew: chunks are added one by one. */
    void clear();

    /** A chunk's space, limits or state changed. */
    void changed(int chunk, int tier, int position, boolean takesSegments, long delta);

    /** Chunks that take segments hold more or less, and are far from any limit, before and after. */
    void filled(int pool, int tier, long delta);

    /** Extents are to be placed: what they need counts before the first one is. */
    void begin(int pool, int tier, int width);

    /** None of them was placed. */
    void takeBack();

    /** What new data may take at level 2 if it spreads over all chunks, bytes: an estimate, and more than is {@link #left} on any of them. */
    long fillable(int pool, int tier);

    /** Recomputes the sums of every pool from its chunks. */
    void verify();
}
