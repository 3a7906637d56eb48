package io.stowage.client.chunk;

/**
 * The details with which a chunk and its node are registered.
 *
 * @param nodeName the node's host name, for display.
 * @param ip the node's IP address on the data network, which identifies the node.
 * @param zone the name of the node's zone.
 * @param rack the name of its rack within the zone.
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
        long capabilities) {}
