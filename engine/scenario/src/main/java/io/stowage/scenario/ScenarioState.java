package io.stowage.scenario;

import java.util.HashMap;
import java.util.Map;

/**
 * Remembers values from earlier scenario lines, so that later lines need not repeat them: the log position that each
 * chunk echoes (its fence), the restart counters (incarnations) of chunks and extent managers, and the extent manager
 * that connected last.
 */
final class ScenarioState {
    static final long NO_FENCE = -1;

    private final Map<Integer, Long> fences = new HashMap<>();
    private final Map<Integer, Long> chunkIncarnations = new HashMap<>();
    private final Map<Integer, Long> emIncarnations = new HashMap<>();
    private int lastEm;

    void acknowledged(final int chunk, final long incarnation, final long fence) {
        fences.put(chunk, fence);
        chunkIncarnations.put(chunk, incarnation);
    }

    void connected(final int em, final long incarnation) {
        emIncarnations.put(em, incarnation);
        lastEm = em;
    }

    /**
     * Returns the log position to echo from the reply to the chunk's latest accepted keepalive, or {@code NO_FENCE} if
     * there is none.
     */
    long fence(final int chunk) {
        return fences.getOrDefault(chunk, NO_FENCE);
    }

    /** Returns the incarnation (restart counter) in the chunk's latest accepted keepalive, or 1 if there is none. */
    long chunkIncarnation(final int chunk) {
        return chunkIncarnations.getOrDefault(chunk, 1L);
    }

    /** Returns the incarnation (restart counter) with which the extent manager last connected, or 1 if it has not. */
    long emIncarnation(final int em) {
        return emIncarnations.getOrDefault(em, 1L);
    }

    /** Returns the ID of the extent manager in the last successful {@code connectEm} line, or 0 if there is none. */
    int lastEm() {
        return lastEm;
    }
}
