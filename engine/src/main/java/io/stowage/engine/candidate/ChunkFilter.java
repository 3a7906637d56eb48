package io.stowage.engine.candidate;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkTable;

/**
 * The filters that a chunk passes, in this order, before it gets a segment. Decisions, the funnel of a refusal and explanations all go by them.
 *
 * <p>Another filter of a chunk's state is a constant before {@link #TIER} and a condition in {@link #byState}. Whoever changes that state calls
 * {@link CandidateIndex#chunkChanged}. A funnel that has no figure for it shows its effect in the next one.
 */
public enum ChunkFilter {
    /** It is in the pool of the request. */
    POOL,
    /** It is IN_USE. */
    IN_USE,
    /** It is HEALTHY. */
    HEALTHY,
    /** It is not isolated. */
    NOT_ISOLATED,
    /** It offers the tier. */
    TIER,
    /** It has room for the segment, by {@code SpaceLimits}. */
    SPACE,
    /** It is not excluded, and far enough from the extent's other segments, by {@code Placement}. */
    SPREAD,
    /** No filter stops it. */
    NONE;

    /** Length of an array with an element for each constant. */
    public static final int COUNT = values().length;

    /** The first filter that stops a chunk whatever is asked for, or {@link #NONE}. */
    static ChunkFilter byState(final ChunkTable chunks, final int chunk) {
        if (chunks.adminState(chunk) != AdminState.IN_USE.value()) {
            return IN_USE;
        }
        if (chunks.health(chunk) != Health.HEALTHY.value()) {
            return HEALTHY;
        }
        return chunks.isolation(chunk) != 0 ? NOT_ISOLATED : NONE;
    }

    /** The first filter before {@link #SPACE} that stops a chunk, or {@link #NONE}. No grant changes that. */
    public static ChunkFilter beforeSpace(final ChunkTable chunks, final int chunk, final int pool, final int tier) {
        if (chunks.pool(chunk) != pool) {
            return POOL;
        }
        final ChunkFilter state = byState(chunks, chunk);
        return state == NONE && !chunks.offers(chunk, tier) ? TIER : state;
    }

    /** Whether this filter is one of {@link #byState}. */
    public boolean isOfState() {
        return compareTo(POOL) > 0 && compareTo(TIER) < 0;
    }

    /** Counts a chunk that this filter stops for each filter that it has passed, by their ordinals. */
    public void countPassed(final int[] left) {
        for (int passed = 0; passed < ordinal(); passed++) {
            left[passed]++;
        }
    }
}
