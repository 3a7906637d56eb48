package io.stowage.engine.candidate;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkTable;

/**
 * The filters that a chunk must pass, in order, to receive a segment. Placement, explanations and the funnel of a
 * refusal (the count of chunks left after each filter) all use them.
 *
 * <p>To add a filter on chunk state, add a constant before {@link #TIER} and a condition in {@link #byState}, and call
 * {@link CandidateIndex#chunkChanged} wherever that state changes. If the funnel has no field for it, its effect shows
 * in the next field.
 */
public enum ChunkFilter {
    /** The chunk is in the requested pool. */
    POOL,
    /** The chunk's administrative state is IN_USE. */
    IN_USE,
    /** The chunk's health is HEALTHY. */
    HEALTHY,
    /** The chunk is not isolated. */
    NOT_ISOLATED,
    /** The chunk offers the requested tier. */
    TIER,
    /** The segment fits within the chunk's {@code SpaceLimits}. */
    SPACE,
    /** The chunk is not excluded, and meets the spread rules of {@code Placement}. */
    SPREAD,
    /** The chunk passes all filters. */
    NONE;

    /** The number of constants. */
    public static final int COUNT = values().length;

    /** Returns the first state filter that rejects the chunk, regardless of the request, or {@link #NONE}. */
    static ChunkFilter byState(final ChunkTable chunks, final int chunk) {
        if (chunks.adminState(chunk) != AdminState.IN_USE.value()) {
            return IN_USE;
        }
        if (chunks.health(chunk) != Health.HEALTHY.value()) {
            return HEALTHY;
        }
        return chunks.isolation(chunk) != 0 ? NOT_ISOLATED : NONE;
    }

    /**
     * Returns the first filter before {@link #SPACE} that rejects the chunk, or {@link #NONE}. Grants do not affect the
     * result.
     */
    public static ChunkFilter beforeSpace(final ChunkTable chunks, final int chunk, final int pool, final int tier) {
        if (chunks.pool(chunk) != pool) {
            return POOL;
        }
        final ChunkFilter state = byState(chunks, chunk);
        return state == NONE && !chunks.offers(chunk, tier) ? TIER : state;
    }

    /** Returns whether {@link #byState} applies this filter. */
    public boolean isStateFilter() {
        return compareTo(POOL) > 0 && compareTo(TIER) < 0;
    }

    /**
     * Counts a chunk that this filter rejected as having passed every earlier filter. {@code left} holds, by ordinal,
     * the number of chunks that passed each filter.
     */
    public void countPassed(final int[] left) {
        for (int passed = 0; passed < ordinal(); passed++) {
            left[passed]++;
        }
    }
}
