package io.stowage.model.space;

/**
 * The segment counts and bytes that a space report or reservation lists for one chunk and space class.
 *
 * @param bytes the nominal (fully written) size of the segments.
 * @param rxBytes the nominal bytes of segments being copied to the chunk.
 * @param prefetchedBytes the nominal bytes reserved in advance for future extents; nonzero only in a report.
 */
public record Amount(long segments, long bytes, long rxSegments, long rxBytes, long prefetchedBytes) {
    public static final Amount NONE = new Amount(0, 0, 0, 0);

    /** Creates an amount with no space reserved in advance for future extents. */
    public Amount(final long segments, final long bytes, final long rxSegments, final long rxBytes) {
        this(segments, bytes, rxSegments, rxBytes, 0);
    }

    /** Returns an amount of stored segments only, without incoming copies. */
    public static Amount of(final long segments, final long bytes) {
        return new Amount(segments, bytes, 0, 0);
    }

    public Amount plus(final Amount other) {
        return new Amount(
                segments + other.segments,
                bytes + other.bytes,
                rxSegments + other.rxSegments,
                rxBytes + other.rxBytes,
                prefetchedBytes + other.prefetchedBytes);
    }

    /** Subtracts field by field. Fields of the result may be negative. */
    public Amount minus(final Amount other) {
        return new Amount(
                segments - other.segments,
                bytes - other.bytes,
                rxSegments - other.rxSegments,
                rxBytes - other.rxBytes,
                prefetchedBytes - other.prefetchedBytes);
    }

    /** Returns an amount of incoming copies only: segments being rebuilt on, or moved to, the chunk. */
    public static Amount rx(final long segments, final long bytes) {
        return new Amount(0, 0, segments, bytes);
    }

    /** Returns the total nominal bytes of stored segments, incoming copies and placements reserved in advance. */
    public long allBytes() {
        return bytes + rxBytes + prefetchedBytes;
    }

    /** Returns whether any count or size of the stored segments or incoming copies is negative. */
    public boolean isNegative() {
        return segments < 0 || bytes < 0 || rxSegments < 0 || rxBytes < 0;
    }

    /**
     * Returns whether, for stored segments and for incoming copies, count and bytes are either both zero or both
     * positive.
     */
    public boolean isValid() {
        return !isNegative() && (segments == 0) == (bytes == 0) && (rxSegments == 0) == (rxBytes == 0);
    }

    /** Returns whether all figures are zero. */
    public boolean isNone() {
        return equals(NONE);
    }
}
