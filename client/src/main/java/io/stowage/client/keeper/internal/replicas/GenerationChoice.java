package io.stowage.client.keeper.internal.replicas;

import java.util.Collections;
import java.util.List;

/**
 * Decides which generation an extent continues with, if its current replicas differ after an interrupted write. Listings,
 * reads and writes all ask here, so that they come to the same result.
 *
 * <p>A write is acknowledged only after the table has the replicas that lack it as stale. So if the table is proven, a
 * write that a current replica lacks was never acknowledged, and may be dropped. That is done only in favour of a
 * majority that is also a write quorum, because those replicas must then take a write with a higher generation.
 */
final class GenerationChoice {
    private GenerationChoice() {}

    /**
     * Returns the generation to keep.
     *
     * @param found the generations of the current replicas that have answered, and are not below the table's.
     * @param replicas the number of the extent's replicas.
     */
    static long of(final List<Long> found, final int replicas, final int quorum, final boolean isTableProven) {
        final int needed = Math.max(replicas / 2 + 1, quorum);
        return found.stream()
                .filter(generation -> isTableProven && Collections.frequency(found, generation) >= needed)
                .findFirst()
                .orElseGet(() -> Collections.max(found));
    }
}
