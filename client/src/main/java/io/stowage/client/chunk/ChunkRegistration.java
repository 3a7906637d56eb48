package io.stowage.client.chunk;

/**
 * The details with which a chunk and its node are registered. Start with {@link #of}.
 *
 * @param nodeName the node's host name, for display.
 * @param ip the node's IP address on the data network, which identifies the node.
 * @param zone the name of the node's zone; empty if not known.
 * @param rack the name of its rack within the zone; empty if not known.
 * @param brick the name of its chassis within the rack; empty for none.
 * @param port the chunk's port, which identifies the chunk together with {@code ip}.
 * @param pool the name of the storage pool; empty for the default pool.
 * @param rawCapacityBytes the raw capacity, which counts against the licence; 0 if not known yet.
 * @param capabilities the bit mask of features that the chunk's software supports.
 */
public record ChunkRegistration(
        String nodeName,
        String ip,
        String zone,
        String rack,
        String brick,
        int port,
        String pool,
        long rawCapacityBytes,
        long capabilities) {
    /**
     * {@return the registration of a chunk in the default pool, whose node's location is not known}
     *
     * @param nodeName the node's host name.
     * @param ip the node's IP address on the data network.
     * @param port the chunk's port.
     */
    public static ChunkRegistration of(final String nodeName, final String ip, final int port) {
        return new ChunkRegistration(nodeName, ip, "", "", "", port, "", 0, 0);
    }

    /**
     * {@return a copy with the failure domains of the node}
     *
     * @param zone the name of the zone.
     * @param rack the name of the rack within the zone.
     */
    public ChunkRegistration withLocation(final String zone, final String rack) {
        return new ChunkRegistration(nodeName, ip, zone, rack, brick, port, pool, rawCapacityBytes, capabilities);
    }

    /**
     * {@return a copy for a node that shares a chassis with others}
     *
     * @param brick the name of the chassis within the rack.
     */
    public ChunkRegistration withBrick(final String brick) {
        return new ChunkRegistration(nodeName, ip, zone, rack, brick, port, pool, rawCapacityBytes, capabilities);
    }

    /**
     * {@return a copy in another storage pool}
     *
     * @param pool the name of the pool.
     */
    public ChunkRegistration withPool(final String pool) {
        return new ChunkRegistration(nodeName, ip, zone, rack, brick, port, pool, rawCapacityBytes, capabilities);
    }

    /**
     * {@return a copy with the capacity that counts against the licence}
     *
     * @param rawCapacityBytes the raw capacity.
     */
    public ChunkRegistration withRawCapacityBytes(final long rawCapacityBytes) {
        return new ChunkRegistration(nodeName, ip, zone, rack, brick, port, pool, rawCapacityBytes, capabilities);
    }

    /**
     * {@return a copy with the features that the chunk's software supports}
     *
     * @param capabilities a bit mask.
     */
    public ChunkRegistration withCapabilities(final long capabilities) {
        return new ChunkRegistration(nodeName, ip, zone, rack, brick, port, pool, rawCapacityBytes, capabilities);
    }
}
