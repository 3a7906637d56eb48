package io.stowage.client.space;

/** The extents that want a move for one goal, counted by the buckets of the index, so that a picker skips the others. */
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
