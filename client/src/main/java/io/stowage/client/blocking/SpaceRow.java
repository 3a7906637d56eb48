package io.stowage.client.blocking;

import io.stowage.codecs.Tier;

/**
 * The space accounting of one tier of a chunk. All sizes are in bytes, and include both priorities unless their name
 * ends in {@code Prioritized}.
 *
 * @param chunk the chunk id.
 * @param tier the tier.
 * @param segments the number of segments in the extent managers' last reports.
 * @param capacity the usable capacity: {@code total} minus {@code failed}.
 * @param total the total capacity.
 * @param failed the capacity that has failed.
 * @param allocated the sum of the thick, thin and {@link #prefetched()} terms, without {@code thinNominal}.
 * @param free {@code capacity} minus {@code allocated}, but at least 0.
 * @param thick the nominal size of the reported thick segments.
 * @param thickPending the thick reservations that no report covers yet.
 * @param thickRx the space reserved for incoming copies of thick segments.
 * @param thinUsed the space that thin segments use, as measured by the chunk.
 * @param thinNewFresh the thin segments that were reported since the last keepalive, and are not measured yet.
 * @param thinNewAging the thin segments that were reported before the last keepalive, and are not measured yet.
 * @param thinPending the thin reservations that no report covers yet.
 * @param thinRx the space reserved for incoming copies of thin segments.
 * @param thinNominal the nominal size of all live thin segments.
 * @param thickPrioritized the PRIORITIZED part of {@code thick}.
 * @param thickPendingPrioritized the PRIORITIZED part of {@code thickPending}.
 * @param thickRxPrioritized the PRIORITIZED part of {@code thickRx}.
 * @param thinUsedPrioritized the PRIORITIZED part of {@code thinUsed}.
 * @param thinNewFreshPrioritized the PRIORITIZED part of {@code thinNewFresh}.
 * @param thinNewAgingPrioritized the PRIORITIZED part of {@code thinNewAging}.
 * @param thinPendingPrioritized the PRIORITIZED part of {@code thinPending}.
 * @param thinRxPrioritized the PRIORITIZED part of {@code thinRx}.
 * @param thinNominalPrioritized the PRIORITIZED part of {@code thinNominal}.
 */
public record SpaceRow(
        int chunk,
        Tier tier,
        long segments,
        long capacity,
        long total,
        long failed,
        long allocated,
        long free,
        long thick,
        long thickPending,
        long thickRx,
        long thinUsed,
        long thinNewFresh,
        long thinNewAging,
        long thinPending,
        long thinRx,
        long thinNominal,
        long thickPrioritized,
        long thickPendingPrioritized,
        long thickRxPrioritized,
        long thinUsedPrioritized,
        long thinNewFreshPrioritized,
        long thinNewAgingPrioritized,
        long thinPendingPrioritized,
        long thinRxPrioritized,
        long thinNominalPrioritized) {
    /**
     * {@return the nominal bytes that extent managers have reserved in advance for future extents: {@link #allocated}
     * minus its thick and thin parts}
     */
    public long prefetched() {
        return allocated
                - thick
                - thickPending
                - thickRx
                - thinUsed
                - thinNewFresh
                - thinNewAging
                - thinPending
                - thinRx;
    }
}
