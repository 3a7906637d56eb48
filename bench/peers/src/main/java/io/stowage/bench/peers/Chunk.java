package io.stowage.bench.peers;

/**
 * A chunk of the benchmark cluster.
 *
 * @param rack the rack's name, unique within its zone.
 * @param fullRank 0 to 99. When P percent of the chunks are full, they are those with a rank below P.
 */
record Chunk(String zone, String rack, String node, long capacityBytes, int fullRank) {
    /** The used fraction of a chunk that is not marked as full. */
    private static final double USED_IF_NOT_FULL = 0.4;

    boolean isFull(final int fullPercent) {
        return fullRank < fullPercent;
    }

    long usedBytes(final int fullPercent) {
        return isFull(fullPercent) ? capacityBytes : (long) (capacityBytes * USED_IF_NOT_FULL);
    }
}
