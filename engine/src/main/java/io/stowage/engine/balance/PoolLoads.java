package io.stowage.engine.balance;

import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import java.util.Arrays;

/** Size and allocation of each tier of each pool, in bytes. Lost and leaving chunks are left out, because their free space takes no data, and so are prefetched placements. Reusable. */
public final class PoolLoads {
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final long[] capacity;
    private final long[] allocated;
    private final long[] pinned;
    private final long[] leftOutCapacity;
    private final long[] leftOutAllocated;

    public PoolLoads(final Tables tables) {
        chunks = tables.chunks;
        space = tables.chunkSpace;
        capacity = new long[tables.pools.capacity() * SpaceClass.TIERS];
        allocated = new long[capacity.length];
        pinned = new long[tables.pools.capacity()];
        leftOutCapacity = new long[pinned.length];
        leftOutAllocated = new long[pinned.length];
    }

    /** Reads all chunks. */
    public void sum() {
        Arrays.fill(capacity, 0);
        Arrays.fill(allocated, 0);
        Arrays.fill(pinned, 0);
        Arrays.fill(leftOutCapacity, 0);
        Arrays.fill(leftOutAllocated, 0);
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                add(chunk, chunks.pool(chunk));
            }
        }
    }

    private void add(final int chunk, final int pool) {
        if (chunks.health(chunk) == Health.LOST.value() || chunks.isRemoving(chunk)) {
            leftOutCapacity[pool] += space.capacity(chunk, SpaceClass.PERFORMANCE);
            leftOutAllocated[pool] += space.allocated(chunk, SpaceClass.PERFORMANCE);
            return;
        }
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            capacity[pool * SpaceClass.TIERS + tier] += space.capacity(chunk, tier);
            allocated[pool * SpaceClass.TIERS + tier] += space.withoutPrefetched(chunk, tier);
        }
        pinned[pool] += space.allocated(chunk, SpaceClass.PERFORMANCE, SpaceClass.PRIORITIZED)
                - space.term(chunk, SpaceClass.PERFORMANCE, SpaceClass.PRIORITIZED, Term.PREFETCHED);
    }

    public long capacity(final int pool, final int tier) {
        return capacity[pool * SpaceClass.TIERS + tier];
    }

    public long allocated(final int pool, final int tier) {
        return allocated[pool * SpaceClass.TIERS + tier];
    }

    /** The PRIORITIZED part of what is allocated on PERFORMANCE. */
    public long pinned(final int pool) {
        return pinned[pool];
    }

    long loadPpm(final int pool, final int tier) {
        return ChunkLoads.ppm(allocated(pool, tier), capacity(pool, tier));
    }

    /** The PERFORMANCE capacity of the chunks that are left out. */
    long leftOutCapacity(final int pool) {
        return leftOutCapacity[pool];
    }

    long leftOutAllocated(final int pool) {
        return leftOutAllocated[pool];
    }
}
