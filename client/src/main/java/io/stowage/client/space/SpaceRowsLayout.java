package io.stowage.client.space;

/**
 * The field offsets of one off-heap row of {@link SpaceRows}, which holds the totals of one chunk and space class. Each
 * field is a {@code long}.
 *
 * <pre>
 *  Offset  Field
 *       0  key: chunk id * 8 + space class; 0 if the row is unused
 *       8  number of stored segments
 *      16  nominal bytes of stored segments
 *      24  number of incoming copies
 *      32  nominal bytes of incoming copies
 *      40  number of segments reserved for future extents
 *      48  nominal bytes reserved for future extents
 * </pre>
 */
final class SpaceRowsLayout {
    static final int KEY_OFFSET = 0;
    static final int SEGMENTS_OFFSET = KEY_OFFSET + Long.BYTES;
    static final int BYTES_OFFSET = SEGMENTS_OFFSET + Long.BYTES;
    static final int RX_SEGMENTS_OFFSET = BYTES_OFFSET + Long.BYTES;
    static final int RX_BYTES_OFFSET = RX_SEGMENTS_OFFSET + Long.BYTES;
    static final int PREFETCHED_SEGMENTS_OFFSET = RX_BYTES_OFFSET + Long.BYTES;
    static final int PREFETCHED_BYTES_OFFSET = PREFETCHED_SEGMENTS_OFFSET + Long.BYTES;
    static final int LENGTH = PREFETCHED_BYTES_OFFSET + Long.BYTES;

    private SpaceRowsLayout() {}
}
