package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.Invariant;
import java.util.Arrays;

/**
 * The total capacity and allocated space of each tier of each pool. Like the rest of the {@link CandidateIndex}, it is
 * derived from the tables.
 */
public final class PoolFill {
    private final long[] capacity;
    private final long[] allocated;
    private final long[] churnBytes;
    private long extentBytes;
    private long stateChanges;

    /** Creates totals for up to {@code pools} pools. */
    public PoolFill(final int pools) {
        capacity = new long[pools * SpaceClass.TIERS];
        allocated = new long[pools * SpaceClass.TIERS];
        churnBytes = new long[pools * SpaceClass.TIERS];
    }

    /** Returns a new instance for the same number of pools, with all totals zero. */
    PoolFill empty() {
        return new PoolFill(capacity.length / SpaceClass.TIERS);
    }

    void clear(final long bytesOfExtent) {
        extentBytes = bytesOfExtent;
        Arrays.fill(capacity, 0);
        Arrays.fill(allocated, 0);
    }

    void addCapacity(final int pool, final int tier, final long delta) {
        capacity[pool * SpaceClass.TIERS + tier] += delta;
    }

    void addAllocated(final int pool, final int tier, final long delta) {
        allocated[pool * SpaceClass.TIERS + tier] += delta;
    }

    /**
     * Advances the {@link #churnBytes} counter after {@code count} chunks have each allocated or freed {@code bytes}.
     * Adds one more extent per chunk, so that the counter also bounds changes in free space rounded to whole extents.
     */
    void addChurn(final int pool, final int tier, final int count, final long bytes) {
        churnBytes[pool * SpaceClass.TIERS + tier] += count * (Math.abs(bytes) + extentBytes);
    }

    /**
     * Increments {@link #stateChanges}, which invalidates results cached against it. Call it when a chunk's state or
     * capacity changes, or the index is rebuilt.
     */
    void stateChanged() {
        stateChanges++;
    }

    /**
     * Returns a running total of the bytes allocated or freed in a pool's tier, plus one extent per change for
     * rounding. While {@link #stateChanges} is constant, free space counted in whole extents changes by no more than
     * this total grows.
     *
     * @param poolTier the pool's row times {@link SpaceClass#TIERS}, plus the tier.
     */
    public long churnBytes(final int poolTier) {
        return churnBytes[poolTier];
    }

    /** {@return the extent size that {@link #churnBytes} assumes} */
    public long extentBytes() {
        return extentBytes;
    }

    /**
     * {@return a counter that increases when any chunk's state or capacity changes, or the candidate index is rebuilt}
     */
    public long stateChanges() {
        return stateChanges;
    }

    /** Returns the capacity in bytes of all the pool's chunks, whatever their state. */
    public long capacity(final int pool, final int tier) {
        return capacity[pool * SpaceClass.TIERS + tier];
    }

    /** Returns the allocated bytes of all the pool's chunks. */
    public long allocated(final int pool, final int tier) {
        return allocated[pool * SpaceClass.TIERS + tier];
    }

    void verify(final PoolFill expected) {
        for (int i = 0; i < capacity.length; i++) {
            Invariant.checkEquals(expected.capacity[i], capacity[i], "capacity of a pool", i);
            Invariant.checkEquals(expected.allocated[i], allocated[i], "allocated in a pool", i);
        }
    }
}
