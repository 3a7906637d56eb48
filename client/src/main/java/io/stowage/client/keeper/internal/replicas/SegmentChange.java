package io.stowage.client.keeper.internal.replicas;

/**
 * What a write stores in a segment that has the generation {@code base}. Nobody changes the array.
 *
 * @param blankBytes the length of a range that is discarded or marked as damaged; 0 for a change with data.
 * @param hasRanges whether the data describes several ranges.
 */
@SuppressWarnings("ArrayRecordComponent")
record SegmentChange(long base, long generation, long offset, byte[] data, long blankBytes, boolean hasRanges) {
    SegmentChange(final long base, final long generation, final long offset, final byte[] data, final long blankBytes) {
        this(base, generation, offset, data, blankBytes, false);
    }

    SegmentChange(final long base, final long generation, final long offset, final byte[] data) {
        this(base, generation, offset, data, 0);
    }
}
