package io.stowage.client.blocking;

/**
 * A storage node and its position in the topology.
 *
 * @param node the node id.
 * @param name its host name.
 * @param dataIp its IP address on the data network.
 * @param zone the name of its zone.
 * @param rack the name of its rack.
 * @param brick the name of its chassis; empty if it has none.
 * @param chunks the number of chunks on the node.
 * @param maintenance whether it is in maintenance.
 * @param maintenanceUntilMs the end of the maintenance, in milliseconds of the log's clock; 0 if it has no end time.
 */
public record NodeRow(
        int node,
        String name,
        String dataIp,
        String zone,
        String rack,
        String brick,
        int chunks,
        boolean maintenance,
        long maintenanceUntilMs) {}
