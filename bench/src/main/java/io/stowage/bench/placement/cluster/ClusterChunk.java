package io.stowage.bench.placement.cluster;

/**
 * A chunk with one tier, on its own node.
 *
 * @param index the chunk's index, from 0.
 * @param rack the rack's name, unique in the cluster.
 * @param fullRank 0 to 99. When P percent of the chunks are full, they are those with a rank below P.
 */
public record ClusterChunk(int index, String zone, String rack, String node, long capacityBytes, int fullRank) {
    /** Returns whether this chunk is full when {@code fullPercent} percent of all chunks are. */
    public boolean isFull(final int fullPercent) {
        return fullRank < fullPercent;
    }

    /** Returns the node's IPv4 address. */
    public String address() {
        return "10." + (index >>> 16) + '.' + (index >>> 8 & 0xFF) + '.' + (index & 0xFF);
    }
}
