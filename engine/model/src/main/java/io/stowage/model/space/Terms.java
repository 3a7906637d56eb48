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

    /** Returns the allocated bytes of thick segments. */
    public long thickAllocated() {
        return thick + thickPending + thickRx;
    }

    /** Returns the allocated bytes of thin segments. */
    public long thinAllocated() {
        return thinUsed + thinNewFresh + thinNewAging + thinPending + thinRx;
    }

    /**
     * Returns the nominal bytes of all reserved and live segments, thick and thin. The oversubscription limit applies
     * to this sum.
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
