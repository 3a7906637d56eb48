package io.stowage.model.space;

/**
 * How much stands in a row.
 *
 * @param bytes   nominal bytes of them.
 * @param rxBytes nominal bytes of them.
 * @param prefetchedBytes nominal bytes in stock; only a report has any.
 */
public record Amount(long segments, long bytes, long rxSegments, long rxBytes, long prefetchedBytes) {
    /** Nothing. */
    public static final Amount NONE = new Amount(0, 0, 0, 0);

    /** Without stock. */
    public Amount(final long segments, final long bytes, final long rxSegments, final long rxBytes) {
        this(segments, bytes, rxSegments, rxBytes, 0);
    }

    /** Segments without reposition destinations. */
    public static Amount of(final long segments, final long bytes) {
        return new Amount(segments, bytes, 0, 0);
    }

    /** The sum. */
    public Amount plus(final Amount other) {
        return new Amount(
                segments + other.segments,
                bytes + other.bytes,
                rxSegments + other.rxSegments,
                rxBytes + other.rxBytes,
                prefetchedBytes + other.prefetchedBytes);
    }

    /** The difference: what is left; negative where more was taken than there was. */
    public Amount minus(final Amount other) {
        return new Amount(
                segments - other.segments,
                bytes - other.bytes,
                rxSegments - other.rxSegments,
                rxBytes - other.rxBytes,
                prefetchedBytes - other.prefetchedBytes);
    }

    /** Reposition destinations. */
    public static Amount rx(final long segments, final long bytes) {
        return new Amount(0, 0, segments, bytes);
    }

    /** Nominal bytes of segments, reposition destinations and stock together, bytes. */
    public long allBytes() {
        return bytes + rxBytes + prefetchedBytes;
    }

    /** Whether some figure is below zero: true if more was taken than there was. */
    public boolean isNegative() {
        return segments < 0 || bytes < 0 || rxSegments < 0 || rxBytes < 0;
    }

    /** Whether a row can be like this: nothing is below zero, segments have bytes, and bytes have segments. */
    public boolean isWhole() {
        return !isNegative() && (segments == 0) == (bytes == 0) && (rxSegments == 0) == (rxBytes == 0);
    }

    /** Whether nothing is there: true if all are zero. */
    public boolean isNone() {
        return equals(NONE);
    }
}
