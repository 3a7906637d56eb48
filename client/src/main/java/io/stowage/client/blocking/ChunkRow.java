package io.stowage.client.blocking;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;

/**
 * The address, state and capacity of a chunk.
 *
 * @param chunk the chunk id.
 * @param node the id of its node.
 * @param pool the id of its pool.
 * @param ip its IP address on the data network.
 * @param port its port.
 * @param adminState whether it is in service, being drained, or removed.
 * @param health its health, as determined from its keepalives.
 * @param isolation why it is excluded from placement although it is alive, or {@code NONE}.
 * @param incarnation its latest known incarnation.
 * @param lastKeepAliveMs the time of its last keepalive, in milliseconds of the log's clock; 0 if there was none.
 * @param capacityBytes the size of its CAPACITY tier, excluding failed space.
 * @param capacityAllocated the bytes allocated in that tier.
 * @param performanceBytes the size of its PERFORMANCE tier, excluding failed space.
 * @param performanceAllocated the bytes allocated in that tier.
 * @param capabilities the bit mask of features that its software supports.
 */
public record ChunkRow(
        int chunk,
        int node,
        int pool,
        String ip,
        int port,
        AdminState adminState,
        Health health,
        Isolation isolation,
        long incarnation,
        long lastKeepAliveMs,
        long capacityBytes,
        long capacityAllocated,
        long performanceBytes,
        long performanceAllocated,
        long capabilities) {}
