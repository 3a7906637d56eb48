package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.Invariant;
import java.util.Arrays;

/** What the chunks of each pool have and hold of each tier. Derived, like all of the {@link CandidateIndex}. */
public final class PoolFill {
    private final long[] capacity;
    private final long[] allocated;
    private final long[] moved;
    private long extentBytes;
    private long stateChanges;

    /**
     * Makes room for the sums.
     *
     * @param pools at most.
     */
    public PoolFill(final int pools) {
        capacity = new long[pools * SpaceClass.TIERS];
        allocated = new long[pools * SpaceClass.TIERS];
        moved = new long[pools * SpaceClass.TIERS];
    }

    /** One of as many pools, with nothing in it. */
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

    /** What is allocated on chunks changed, by as much on each. */
    void addMoves(final int pool, final int tier, final int count, final long bytes) {
        moved[pool * SpaceClass.TIERS + tier] += count * (Math.abs(bytes) + extentBytes);
    }

    /** A chunk's state or capacity changed, or all was made anew. */
    void stateChanged() {
        stateChanges++;
    }

    /**
     * By how much the room of chunks has changed at most, counted in whole extents: between two answers no sum of it has changed by more than they differ.
     *
     * @param sum pool's row times {@link SpaceClass#TIERS}, plus the tier's code.
     * @return bytes, growing.
     */
    public long moved(final int sum) {
        return moved[sum];
    }

    /** {@return size of an extent, in which that is counted, bytes} */
    public long extentBytes() {
        return extentBytes;
    }

    /** {@return how often a chunk's state or capacity has changed} */
    public long stateChanges() {
        return stateChanges;
    }

    /** Capacity of all chunks of a pool, whatever their state, bytes. */
    public long capacity(final int pool, final int tier) {
        return capacity[pool * SpaceClass.TIERS + tier];
    }

    /** What is allocated on all chunks of a pool, bytes. */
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
