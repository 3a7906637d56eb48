package io.stowage.server.health;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.Health;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the nodes and racks that are down with all their chunks, because an operator thinks in those. */
final class Outage {
    /** A longer list would make a command unreadable. */
    private static final int MAX_LISTED = 32;

    private final Fleet fleet;
    private final List<ChunkRow> chunks;
    private final List<NodeRow> nodes;

    /** By path, the racks of several nodes that are down and have one of the chunks. */
    private final Map<String, List<NodeRow>> racks;

    /** Looks at some chunks that are down. The fleet must have all nodes if {@link #mayIncludeARack} says so. */
    Outage(final Fleet fleet, final List<ChunkRow> chunks) {
        this.fleet = fleet;
        this.chunks = chunks;
        final Set<Integer> affected = chunks.stream().map(ChunkRow::node).collect(Collectors.toSet());
        final List<NodeRow> down = nodesDown(fleet);
        nodes = down.stream().filter(node -> affected.contains(node.node())).toList();
        final Map<String, List<NodeRow>> all =
                byRack(fleet.nodes().stream().filter(node -> node.chunks() > 0).toList());
        racks = byRack(down);
        racks.entrySet()
                .removeIf(rack -> rack.getValue().size() < 2
                        || !rack.getValue().equals(all.get(rack.getKey()))
                        || rack.getValue().stream().noneMatch(node -> affected.contains(node.node())));
    }

    /** Returns whether several nodes of one rack are down. Only its other nodes then show whether the rack is. */
    static boolean mayIncludeARack(final Fleet fleet) {
        return byRack(nodesDown(fleet)).values().stream().anyMatch(rack -> rack.size() > 1);
    }

    private static List<NodeRow> nodesDown(final Fleet fleet) {
        final Map<Integer, Long> down =
                fleet.chunks(chunk -> chunk.health() == Health.DISCONNECTED || chunk.health() == Health.LOST).stream()
                        .collect(Collectors.groupingBy(ChunkRow::node, Collectors.counting()));
        return fleet.nodes().stream()
                .filter(node -> node.chunks() > 0 && down.getOrDefault(node.node(), 0L) == node.chunks())
                .toList();
    }

    private static Map<String, List<NodeRow>> byRack(final List<NodeRow> nodes) {
        return nodes.stream()
                .collect(Collectors.groupingBy(
                        node -> node.zone() + '/' + node.rack(), TreeMap::new, Collectors.toList()));
    }

    /** Returns a clause such as {@code ; rack z1/r2 is down}, or an empty string. */
    String clause() {
        if (racks.isEmpty()) {
            return "";
        }
        final String names = RuleText.list(List.copyOf(racks.keySet()));
        return racks.size() == 1 ? "; rack " + names + " is down" : "; racks " + names + " are down";
    }

    /** Returns one quoted command that declares all the chunks lost. */
    String declareLost() {
        final Set<Integer> ids = nodes.stream().map(NodeRow::node).collect(Collectors.toSet());
        if (!chunks.stream().allMatch(chunk -> ids.contains(chunk.node()))) {
            return command(
                    "chunk",
                    chunks.stream()
                            .map(chunk -> Integer.toUnsignedString(chunk.chunk()))
                            .toList(),
                    "CHUNK");
        }
        final boolean areWholeRacks = byRack(nodes).keySet().equals(racks.keySet())
                && racks.keySet().stream().allMatch(path -> path.matches("\\w[\\w.-]*/[\\w.-]+"));
        if (areWholeRacks) {
            return "'stowage node declare-lost --rack " + String.join(",", racks.keySet()) + '\'';
        }
        return command(
                "node",
                nodes.stream()
                        .map(node -> Finding.inCommand(fleet.nodeName(node.node()), node.node()))
                        .toList(),
                "NODE");
    }

    private static String command(final String noun, final List<String> names, final String placeholder) {
        final boolean fits = !names.isEmpty() && names.size() <= MAX_LISTED;
        return "'stowage " + noun + " declare-lost " + (fits ? String.join(",", names) : placeholder) + '\'';
    }
}
