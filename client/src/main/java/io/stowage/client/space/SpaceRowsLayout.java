package io.stowage.client.space;

/**
 * The field offsets of one off-heap row of {@link SpaceRows}.
 *
 * <pre>
 *   0                   1                   2                   3
 *   0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1 2 3 4 5 6 7 8 9 0 1
 *  +---------------------------------------------------------------+
 *  |                  Key (chunk &lt;&lt; 3 | space class)               |
 *  |                          0: no row                            |
 *  +---------------------------------------------------------------+
 *  |                           Segments                            |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                     Nominal bytes of them                     |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                    Reposition destinations                    |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                     Nominal bytes of them                     |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                      Prefetched segments                      |
 *  |                                                               |
 *  +---------------------------------------------------------------+
 *  |                     Nominal bytes of them                     |
 *  |                                                               |
 *  +---------------------------------------------------------------+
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
