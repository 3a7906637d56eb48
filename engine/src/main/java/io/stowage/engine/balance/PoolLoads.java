package io.stowage.engine.balance;

import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.UsableTierSize;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import java.util.Arrays;

/**
 * Sums the capacity and allocated bytes of each tier of each pool. Lost and draining chunks are excluded, because their
 * free space is unusable. Prefetched placements are excluded too. An instance is reusable.
 */
public final class PoolLoads {
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ClusterTable cluster;
    private final UsableTierSize usableSize;
    private final long[] capacity;
    private final long[] usable;
    private final long[] allocated;
    private final long[] pinned;
    private final long[] leftOutCapacity;
    private final long[] leftOutAllocated;

    public PoolLoads(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        usableSize = new UsableTierSize(tables, index);
        chunks = tables.chunks;
        space = tables.chunkSpace;
        capacity = new long[tables.pools.capacity() * SpaceClass.TIERS];
        allocated = new long[capacity.length];
        usable = new long[capacity.length];
        pinned = new long[tables.pools.capacity()];
        leftOutCapacity = new long[pinned.length];
        leftOutAllocated = new long[pinned.length];
    }

    /** Recomputes the totals from all chunks. */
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
        for (int at = 0; at < usable.length; at++) {
            usable[at] = capacity[at] > 0 && cluster.level() >= FeatureLevel.V0_5
                    ? usableSize.bytes(at / SpaceClass.TIERS, at % SpaceClass.TIERS, capacity[at], allocated[at])
                    : capacity[at];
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

    /**
     * Returns the capacity in bytes that data can actually fill, against which tier usage is measured; see
     * {@link UsableTierSize}. Below feature level 5, returns the whole capacity of the chunks that are neither lost nor
     * draining.
     */
    public long usable(final int pool, final int tier) {
        return usable[pool * SpaceClass.TIERS + tier];
    }

    public long allocated(final int pool, final int tier) {
        return allocated[pool * SpaceClass.TIERS + tier];
    }

    /**
     * Returns the bytes allocated to data that is pinned to the pool's PERFORMANCE tier, excluding prefetched
     * placements and lost or draining chunks.
     */
    public long pinned(final int pool) {
        return pinned[pool];
    }

    long loadPpm(final int pool, final int tier) {
        return ChunkLoads.ppm(allocated(pool, tier), usable(pool, tier));
    }

    /** Returns the PERFORMANCE capacity of lost and draining chunks, plus the unusable capacity of the others. */
    long leftOutCapacity(final int pool) {
        return leftOutCapacity[pool] + capacity(pool, SpaceClass.PERFORMANCE) - usable(pool, SpaceClass.PERFORMANCE);
    }

    long leftOutAllocated(final int pool) {
        return leftOutAllocated[pool];
    }
}
