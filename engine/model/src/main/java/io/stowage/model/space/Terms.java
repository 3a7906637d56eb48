package io.stowage.model.space;

/**
 * The space accounting terms of one chunk, tier and priority, in bytes.
 *
 * @param thick thick segments in the last reports.
 * @param thickPending thick reservations not yet covered by a report.
 * @param thickRx thick reposition destinations.
 * @param thinUsed thin usage as measured by the chunk.
 * @param thinNewFresh thin segments that became live since the last keepalive.
 * @param thinNewAging thin segments that became live before the last keepalive and are not yet measured.
 * @param thinPending thin reservations not yet covered by a report.
 * @param thinRx thin reposition destinations.
 * @param thinNominal the nominal size of the live thin segments.
 * @param prefetched the nominal size of prefetched placements, thick and thin.
 */
public record Terms(
        long thick,
        long thickPending,
        long thickRx,
        long thinUsed,
        long thinNewFresh,
        long thinNewAging,
        long thinPending,
        long thinRx,
        long thinNominal,
        long prefetched) {
    /** Returns the bytes that count as used: all terms except {@code thinNominal}. */
    public long allocated() {
        return thickAllocated() + thinAllocated() + prefetched;
    }

    /**
     * Returns the bytes of thick segments that are reported, reserved or being copied to the chunk. Excludes prefetched
     * placements.
     */
    public long thickAllocated() {
        return thick + thickPending + thickRx;
    }

    /**
     * Returns the bytes that count as used by thin segments: the measured usage, plus the full size of those that are
     * not yet measured, reserved or being copied to the chunk. Excludes prefetched placements.
     */
    public long thinAllocated() {
        return thinUsed + thinNewFresh + thinNewAging + thinPending + thinRx;
    }

    /**
     * Returns the bytes that would be allocated if all thin segments were fully written, including thick segments,
     * reservations, incoming copies and prefetched placements. The oversubscription limit applies to this sum.
     */
    public long nominal() {
        return thickAllocated() + thinNominal + thinPending + thinRx + prefetched;
    }

    public Terms plus(final Terms other) {
        return new Terms(
                thick + other.thick,
                thickPending + other.thickPending,
                thickRx + other.thickRx,
                thinUsed + other.thinUsed,
                thinNewFresh + other.thinNewFresh,
                thinNewAging + other.thinNewAging,
                thinPending + other.thinPending,
                thinRx + other.thinRx,
                thinNominal + other.thinNominal,
                prefetched + other.prefetched);
    }
}
