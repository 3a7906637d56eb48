package io.stowage.client.blocking;

import java.util.UUID;

/**
 * The health and totals of a cluster.
 *
 * @param clusterId the cluster's UUID.
 * @param position the log position, in bytes.
 * @param timeMs the time of the newest log entry.
 * @param commands the number of commands applied since the log began.
 * @param topologyVersion the version of the topology.
 * @param nodeMapVersion the version of the set of nodes.
 * @param topologyStable whether the topology has been unchanged for {@code TOPOLOGY_STABLE_MS}.
 * @param capacityBytes the size of the CAPACITY tier, excluding failed space.
 * @param capacityAllocated the bytes allocated in that tier.
 * @param performanceBytes the size of the PERFORMANCE tier, excluding failed space.
 * @param performanceAllocated the bytes allocated in that tier.
 * @param nodes the number of nodes.
 * @param chunks the number of chunks.
 * @param healthy the number of HEALTHY or WARNING chunks.
 * @param eligible the number of chunks that can receive new segments.
 * @param disconnected the number of DISCONNECTED chunks.
 * @param lost the number of LOST chunks.
 * @param isolated the number of isolated chunks.
 * @param removing the number of chunks being drained.
 * @param ems the number of extent managers.
 * @param pools the number of pools.
 * @param zones the number of zones.
 * @param racks the number of racks.
 */
public record ClusterStatus(
        UUID clusterId,
        long position,
        long timeMs,
        long commands,
        long topologyVersion,
        long nodeMapVersion,
        boolean topologyStable,
        long capacityBytes,
        long capacityAllocated,
        long performanceBytes,
        long performanceAllocated,
        int nodes,
        int chunks,
        int healthy,
        int eligible,
        int disconnected,
        int lost,
        int isolated,
        int removing,
        int ems,
        int pools,
        int zones,
        int racks) {}
