package io.stowage.tools.drain;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.DomainRow;
import io.stowage.common.status.Lines;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Set;

/**
 * A set of nodes that are to be stopped together.
 *
 * @param domain the ID of the zone, rack or brick that consists of exactly these nodes, or 0 to send them to the server
 *     as a list.
 */
public record StopSet(int domain, List<NodeRow> nodes) {
    public static final StopSet EMPTY = new StopSet(0, List.of());

    /** Creates the set for the failure domain with a path such as {@code [zone, rack]}. */
    public static StopSet ofDomain(final List<DomainRow> topology, final List<String> path, final List<NodeRow> nodes) {
        int id = 0;
        for (final String name : path) {
            final int parent = id;
            id = topology.stream()
                    .filter(row -> row.parent() == parent && row.name().equals(name))
                    .mapToInt(DomainRow::domain)
                    .findFirst()
                    .orElseThrow(() -> new ToolException("the topology has changed meanwhile; run the command again"));
        }
        return new StopSet(id, nodes);
    }

    public List<Integer> ids() {
        return nodes.stream().map(NodeRow::node).toList();
    }

    public List<ChunkRow> chunks(final Fleet fleet) {
        final Set<Integer> ids = Set.copyOf(ids());
        return fleet.chunks().stream()
                .filter(chunk -> ids.contains(chunk.node()))
                .toList();
    }

    /**
     * Returns whether the cluster-wide lock for stopping nodes appears to cover exactly these nodes. The server reports
     * only the lock's node count, so this checks that the count matches and that all these nodes are in maintenance.
     */
    public boolean isHeldBy(final StopLock lock) {
        return lock.nodes() == nodes.size() && nodes.stream().allMatch(NodeRow::maintenance);
    }

    /** Formats the nodes' names, as in {@code n1, n2}. */
    public String names() {
        return Lines.abbreviate(nodes.stream()
                .map(node -> node.name().isEmpty() ? node.dataIp() : node.name())
                .toList());
    }
}
