package io.stowage.client.keeper.internal.replicas;

/**
 * What a write stores in a segment that has the generation {@code base}. Nobody changes the array.
 *
 * @param discarded the number of zeros that a discard stores in place of data; 0 for any other write.
 */
@SuppressWarnings("ArrayRecordComponent")
record SegmentChange(long base, long generation, long offset, byte[] data, long discarded) {
    SegmentChange(final long base, final long generation, final long offset, final byte[] data) {
        this(base, generation, offset, data, 0);
    }
}
