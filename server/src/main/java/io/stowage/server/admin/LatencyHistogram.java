package io.stowage.server.admin;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import java.util.concurrent.atomic.AtomicLongArray;

/** A histogram of durations with power-of-two buckets. One thread records, without allocating; any thread may read. */
public final class LatencyHistogram {
    /**
     * The base-2 exponent of the first bucket's upper bound: 2^10 ns, about a microsecond. The last bounded bucket ends
     * at 17 seconds.
     */
    private static final int FIRST_EXPONENT = 10;

    private static final int BUCKETS = 26;
    private static final double NS_PER_SECOND = 1e9;

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);

    public LatencyHistogram() {}

    /** Records a non-negative duration. */
    public void record(final long durationNs) {
        final int exponent = Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, durationNs - 1));
        final int bucket = Math.min(Math.max(exponent - FIRST_EXPONENT, 0), BUCKETS - 1);
        counts.setRelease(bucket, counts.getPlain(bucket) + 1);
    }

    ClassicHistogramBuckets buckets() {
        final double[] upperBounds = new double[BUCKETS];
        final long[] copy = new long[BUCKETS];
        for (int i = 0; i < BUCKETS; i++) {
            upperBounds[i] = i == BUCKETS - 1 ? Double.POSITIVE_INFINITY : (1L << (FIRST_EXPONENT + i)) / NS_PER_SECOND;
            copy[i] = counts.getAcquire(i);
        }
        return ClassicHistogramBuckets.of(upperBounds, copy);
    }
}
