package io.stowage.client.space;

/**
 * Counts the extents that need a move for one goal (spread or locality), per bucket of the extent index, so that a
 * picker can skip buckets without any.
 */
final class MoveBacklog {
    private final int[] waitingByBucket = new int[ExtentIndex.BUCKETS];
    private final int[] refusedByBucket = new int[ExtentIndex.BUCKETS];
    private int extents;

    void count(final int bucket, final boolean isRefused, final int sign) {
        (isRefused ? refusedByBucket : waitingByBucket)[bucket] += sign;
        extents += sign;
    }

    boolean isEmpty() {
        return extents == 0;
    }

    boolean hasExtents(final int bucket, final boolean refusedToo) {
        return waitingByBucket[bucket] > 0 || (refusedToo && refusedByBucket[bucket] > 0);
    }
}
