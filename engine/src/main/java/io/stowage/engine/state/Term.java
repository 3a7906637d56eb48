package io.stowage.engine.state;

/**
 * Numbers the <i>terms</i>: the byte counters into which a chunk's used space is broken down, per tier and priority.
 * All except {@link #THIN_NOMINAL} add up to the allocated space. They are ints rather than an enum because they serve
 * as offsets on the hot path.
 */
public final class Term {
    /** Bytes reserved for thick segments that no space report covers yet. */
    public static final int THICK_PENDING = 0;

    /** Bytes reserved for thin segments that no space report covers yet, at their full size. */
    public static final int THIN_PENDING = 1;

    /** Thick segments of the last reports, nominal bytes. */
    public static final int THICK = 2;

    /** Bytes of thick segments being copied to the chunk, reported or reserved. */
    public static final int THICK_RX = 3;

    /** The bytes actually stored in thin segments, as measured by the chunk. */
    public static final int THIN_USED = 4;

    /** Thin segments that became live since the last keepalive, nominal bytes. */
    public static final int THIN_NEW_FRESH = 5;

    /**
     * Thin segments that became live before the last keepalive and are not yet covered by a measurement, nominal bytes.
     */
    public static final int THIN_NEW_AGING = 6;

    /** Bytes of thin segments being copied to the chunk, reported or reserved, at their full size. */
    public static final int THIN_RX = 7;

    /** All live thin segments, nominal bytes; for the over-subscription limit, not part of what is allocated. */
    public static final int THIN_NOMINAL = 8;

    /**
     * Bytes that extent managers have reserved in advance for future extents, thick or thin, at their full size. From
     * feature level 4 on.
     */
    public static final int PREFETCHED = 9;

    /** A bit for each space counter that counts towards the oversubscription limit. */
    private static final int NOMINAL_BITS = 1 << THICK
            | 1 << THICK_PENDING
            | 1 << THICK_RX
            | 1 << THIN_PENDING
            | 1 << THIN_RX
            | 1 << THIN_NOMINAL
            | 1 << PREFETCHED;

    private Term() {}

    /**
     * Returns whether a space counter counts towards the oversubscription limit, which uses full segment sizes
     * regardless of usage.
     */
    public static boolean isNominal(final int term) {
        return (NOMINAL_BITS & 1 << term) != 0;
    }
}
