package io.stowage.engine.candidate;

/**
 * Computes how many extents fit if each segment of an extent needs a different host. This is the largest n for which
 *
 * <pre>
 *  sum over hosts of min(free segments, n)  &gt;=  width * n
 * </pre>
 */
public final class FittingExtents {
    private FittingExtents() {}

    /**
     * Returns how many extents fit on the first {@code count} hosts if each segment of an extent needs a different
     * host.
     *
     * @param freeSegments the number of segments that each host can take.
     * @param width the segments per extent, at least 1.
     */
    public static long count(final long[] freeSegments, final int count, final int width) {
        long upperBound = Long.MAX_VALUE;
        while (true) {
            long below = 0;
            int cut = 0;
            for (int host = 0; host < count; host++) {
                final boolean isCut = freeSegments[host] >= upperBound;
                cut += isCut ? 1 : 0;
                below += isCut ? 0 : freeSegments[host];
            }
            if (cut >= width || below / (width - cut) >= upperBound) {
                return upperBound;
            }
            upperBound = below / (width - cut);
            if (upperBound == 0) {
                return 0;
            }
        }
    }
}
