package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.codecs.DomainLevel;
import io.stowage.common.status.Lines;
import io.stowage.common.text.ToolException;
import io.stowage.tools.drain.StopSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The nodes that one step of a rolling restart stops.
 *
 * @param level the level of the failure domain; NODE also for a node without a brick in a roll by brick.
 * @param path the names from the zone down to the domain.
 * @param node the node ID if the level is NODE, otherwise 0.
 */
record RollGroup(DomainLevel level, List<String> path, int node) {
    /** Groups the nodes by the given level, and returns the groups sorted by path. */
    static List<RollGroup> all(final List<NodeRow> nodes, final DomainLevel level) {
        return nodes.stream()
                .map(node -> of(node, level))
                .distinct()
                .sorted(Comparator.comparing(RollGroup::name).thenComparingInt(RollGroup::node))
                .toList();
    }

    private static RollGroup of(final NodeRow node, final DomainLevel level) {
        if (level == DomainLevel.ZONE) {
            return new RollGroup(level, List.of(node.zone()), 0);
        } else if (level == DomainLevel.RACK) {
            return new RollGroup(level, List.of(node.zone(), node.rack()), 0);
        } else if (level == DomainLevel.BRICK && !node.brick().isEmpty()) {
            return new RollGroup(level, List.of(node.zone(), node.rack(), node.brick()), 0);
        }
        final String name = node.name().isEmpty() ? node.dataIp() : node.name();
        return new RollGroup(DomainLevel.NODE, List.of(node.zone(), node.rack(), name), node.node());
    }

    /**
     * Returns the named group and all groups after it. The name is a full path, a path suffix, or the ID of a node
     * whose name is not unique.
     */
    static List<RollGroup> from(final List<RollGroup> groups, final String name) {
        final List<RollGroup> exact = groups.stream()
                .filter(group -> group.reference(groups).equals(name))
                .toList();
        final List<RollGroup> found = exact.isEmpty()
                ? groups.stream()
                        .filter(group -> ('/' + group.name()).endsWith('/' + name))
                        .toList()
                : exact;
        if (found.size() != 1) {
            final List<String> choices = (found.isEmpty() ? groups : found)
                    .stream().map(group -> group.reference(groups)).toList();
            throw new ToolException("--from '" + name + "' must name exactly one of " + Lines.abbreviate(choices));
        }
        return groups.subList(groups.indexOf(found.getFirst()), groups.size());
    }

    /** Returns the path, such as {@code z1/r2}. */
    String name() {
        return String.join("/", path);
    }

    /**
     * Returns the value that selects this group with {@code --from}: its path, or the node ID if another node has the
     * same path.
     */
    String reference(final List<RollGroup> groups) {
        final boolean isShared =
                node != 0 && groups.stream().anyMatch(other -> other.node != node && other.path.equals(path));
        return isShared ? Integer.toUnsignedString(node) : name();
    }

    /** Queries the nodes that currently belong to this group. */
    StopSet stopSet(final BlockingQueries state) {
        final List<NodeRow> nodes = state.nodes().stream()
                .filter(row -> node == 0 ? of(row, level).equals(this) : row.node() == node)
                .toList();
        if (nodes.isEmpty()) {
            throw new ToolException(this + " no longer exists");
        }
        return node == 0 ? StopSet.ofDomain(new FleetQueries(state).topology(), path, nodes) : new StopSet(0, nodes);
    }

    /** Returns a label such as {@code rack z1/r2}. */
    @Override
    public String toString() {
        return level.name().toLowerCase(Locale.ROOT) + ' ' + (node == 0 ? name() : path.getLast());
    }
}
