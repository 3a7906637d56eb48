package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import java.util.Arrays;

/**
 * How many chunks of a pool each filter leaves that asks for no space. No grant changes that: it is counted when somebody asks
 * and a state has changed since.
 */
public final class StateCounts {
    private final ChunkTable chunks;
    private final CandidateIndex index;

    /** Of each tier of each pool. */
    private final int[][] left;

    private final long[] countedAt;
    private int counted;

    public StateCounts(final ChunkTable chunks, final CandidateIndex index) {
        this.chunks = chunks;
        this.index = index;
        left = new int[index.order().pools() * SpaceClass.TIERS][ChunkFilter.COUNT];
        countedAt = new long[left.length];
    }

    /** Counts for a pool and a tier, of which {@link #leftBy} tells then. */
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

    /** Chunks that pass a filter before {@link ChunkFilter#SPACE}, and all before it. */
    public int leftBy(final ChunkFilter filter) {
        return left[counted][filter.ordinal()];
    }
}
