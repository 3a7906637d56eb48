package io.stowage.engine.candidate;

/**
 * How many extents fit whose segments stand apart from each other: the largest n for which
 *
 * <pre>
 *  sum of min(room of each, n)  &gt;=  width * n
 * </pre>
 */
public final class FittingExtents {
    private FittingExtents() {}

    /**
     * Counts them from above: n is at most what is left for the places below it allows.
     *
     * @param rooms for how many segments each place has room.
     * @param width segments of an extent, at least 1.
     */
    public static long count(final long[] rooms, final int count, final int width) {
        long most = Long.MAX_VALUE;
        while (true) {
            long below = 0;
            int cut = 0;
            for (int place = 0; place < count; place++) {
                final boolean isCut = rooms[place] >= most;
                cut += isCut ? 1 : 0;
                below += isCut ? 0 : rooms[place];
            }
            if (cut >= width || below / (width - cut) >= most) {
                return most;
            }
            most = below / (width - cut);
            if (most == 0) {
                return 0;
            }
        }
    }
}
