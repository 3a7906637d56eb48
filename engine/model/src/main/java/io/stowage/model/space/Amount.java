package io.stowage.model.space;

/**
 * The segment counts and bytes in one row of a space report or reservation.
 *
 * @param bytes the nominal bytes of the segments.
 * @param rxBytes the nominal bytes of the reposition destinations.
 * @param prefetchedBytes the nominal bytes of prefetched placements; nonzero only in a report.
 */
public record Amount(long segments, long bytes, long rxSegments, long rxBytes, long prefetchedBytes) {
    public static final Amount NONE = new Amount(0, 0, 0, 0);

    /** Creates an amount without prefetched placements. */
    public Amount(final long segments, final long bytes, final long rxSegments, final long rxBytes) {
        this(segments, bytes, rxSegments, rxBytes, 0);
    }

    /** Returns an amount of segments only, without reposition destinations. */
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

    /** Returns an amount of reposition destinations only. */
    public static Amount rx(final long segments, final long bytes) {
        return new Amount(0, 0, segments, bytes);
    }

    /** Returns the total nominal bytes of segments, reposition destinations and prefetched placements. */
    public long allBytes() {
        return bytes + rxBytes + prefetchedBytes;
    }

    /** Returns whether any figure of the segments or reposition destinations is negative. */
    public boolean isNegative() {
        return segments < 0 || bytes < 0 || rxSegments < 0 || rxBytes < 0;
    }

    /**
     * Returns whether this is a valid row: nothing is negative, and each segment count is zero exactly if its bytes
     * are.
     */
    public boolean isValid() {
        return !isNegative() && (segments == 0) == (bytes == 0) && (rxSegments == 0) == (rxBytes == 0);
    }

    /** Returns whether all figures are zero. */
    public boolean isNone() {
        return equals(NONE);
    }
}
