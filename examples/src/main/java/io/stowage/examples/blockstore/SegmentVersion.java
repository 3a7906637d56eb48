package io.stowage.examples.blockstore;

/**
 * A segment's generation, and which shard it is. Both are stored as the 64 bits of a storage's generation, so they change
 * atomically. The first byte is the index plus one. The SDK's generations fit into the other seven.
 *
 * @param shard {@link #NO_SHARD} for a replica, and for a shard of a release before 0.6.
 */
record SegmentVersion(long generation, int shard) {
    static final int NO_SHARD = -1;

    private static final int GENERATION_BITS = 56;

    static SegmentVersion unpack(final long bits) {
        return new SegmentVersion(bits & ((1L << GENERATION_BITS) - 1), (int) (bits >>> GENERATION_BITS) - 1);
    }

    long pack() {
        return ((shard + 1L) << GENERATION_BITS) | generation;
    }
}
