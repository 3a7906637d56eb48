package io.stowage.client.blocking.internal;

/**
 * The cluster-wide state of segment copies, network health and capabilities.
 *
 * @param repositions the number of running copies.
 * @param repositionMs the average duration of a copy; 0 if not known yet.
 * @param poorNodes the number of nodes with a degraded network that are not isolated because too many are affected.
 * @param nodesBehindUplinks the number of nodes in racks that are barely reachable from other racks.
 * @param capabilities the bit mask of enabled chunk capabilities, which every chunk must support.
 * @param heldCapabilities the bit mask of chunk capabilities that an operator prevents from being enabled.
 * @param emCapabilities the bit mask of enabled extent manager capabilities, which every extent manager must support.
 * @param heldEmCapabilities the bit mask of extent manager capabilities that an operator prevents from being enabled.
 */
public record SteeringStatus(
        int repositions,
        long repositionMs,
        int poorNodes,
        int nodesBehindUplinks,
        long capabilities,
        long heldCapabilities,
        long emCapabilities,
        long heldEmCapabilities) {}
