package io.stowage.bench.load;

/**
 * Counts stalls caused by the machine or the JVM, on a thread that only reads the clock. If they hit one round trip in
 * a hundred, the 99th percentile reflects them instead of the server or the echo.
 */
final class StallMeter implements HostThread.Duty {
    /**
     * The gap between clock reads above which a stall is counted. It is longer than a clock read, and shorter than a
     * round trip.
     */
    private static final long THRESHOLD_NS = 1_000;

    private long lastNs;
    private long found;
    private volatile long count;

    /**
     * Reads the clock, and counts a stall if the previous read was over a microsecond ago. Always returns 1, so that
     * the thread never idles.
     */
    @Override
    public int work() {
        final long nowNs = System.nanoTime();
        if (lastNs != 0 && nowNs - lastNs > THRESHOLD_NS) {
            count = ++found;
        }
        lastNs = nowNs;
        return 1;
    }

    /**
     * Spins on the clock for {@code durationNs}, and returns how often two consecutive reads were over a microsecond
     * apart.
     */
    static long countFor(final long durationNs) {
        final long startNs = System.nanoTime();
        long beforeNs = startNs;
        long stalls = 0;
        while (beforeNs - startNs < durationNs) {
            final long nowNs = System.nanoTime();
            stalls += nowNs - beforeNs > THRESHOLD_NS ? 1 : 0;
            beforeNs = nowNs;
        }
        return stalls;
    }

    /** Returns the stalls so far. May be called from any thread. */
    long count() {
        return count;
    }
}
