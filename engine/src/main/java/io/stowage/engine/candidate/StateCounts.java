package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import java.util.Arrays;

/**
 * Counts the chunks of a pool that pass each placement filter before the free space check. Allocations do not affect
 * these counts, so they are cached until any chunk's state, tiers or capacity change, or the candidate index is
 * rebuilt.
 */
public final class StateCounts {
    private final ChunkTable chunks;
    private final CandidateIndex index;

    /** The chunks that pass each filter, per pool and tier. */
    private final int[][] left;

    private final long[] countedAt;
    private int counted;

    public StateCounts(final ChunkTable chunks, final CandidateIndex index) {
        this.chunks = chunks;
        this.index = index;
        left = new int[index.order().pools() * SpaceClass.TIERS][ChunkFilter.COUNT];
        countedAt = new long[left.length];
    }

    /**
     * Selects the pool and tier for {@link #passing}, and counts their chunks that pass each placement filter, unless
     * the cached counts are still valid.
     */
    public void count(final int pool, final int tier) {
        counted = pool * SpaceClass.TIERS + tier;
        if (countedAt[counted] != index.stateChanges()) {
            countedAt[counted] = index.stateChanges();
            Arrays.fill(left[counted], 0);
            final TopologyOrder order = index.order();
            for (int at = order.poolStart(pool); at < order.poolEnd(pool); at++) {
                ChunkFilter.beforeSpace(chunks, order.chunk(at), pool, tier).countPassed(left[counted]);
            }
        }
    }

    /**
     * Returns how many chunks pass this filter and all earlier ones. The filter must precede {@link ChunkFilter#SPACE}.
     */
    public int passing(final ChunkFilter filter) {
        return left[counted][filter.ordinal()];
    }
}
