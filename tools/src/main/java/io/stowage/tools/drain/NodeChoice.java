package io.stowage.tools.drain;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.tools.connect.IdOrName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A picocli mixin that selects nodes by name, rack or zone. */
public final class NodeChoice {
    @Parameters(paramLabel = "NODE", arity = "0..*", split = ",", description = "Nodes: id, name or IP.")
    private List<IdOrName> named = new ArrayList<>();

    @Option(
            names = "--rack",
            paramLabel = "RACK",
            split = ",",
            description = "All nodes of these racks; ZONE/RACK where several zones have one of that name.")
    private List<String> racks = new ArrayList<>();

    @Option(names = "--zone", paramLabel = "ZONE", split = ",", description = "All nodes of these zones.")
    private List<String> zones = new ArrayList<>();

    public boolean isEmpty() {
        return named.isEmpty() && racks.isEmpty() && zones.isEmpty();
    }

    public void require(final CommandSpec spec) {
        if (isEmpty()) {
            throw new ParameterException(spec.commandLine(), "specify nodes, or use --rack or --zone");
        }
    }

    /** Returns the selected nodes, ordered by ID. */
    List<NodeRow> nodes(final Fleet fleet) {
        return Stream.of(
                        named.stream().map(each -> node(fleet, each)),
                        racks.stream().flatMap(rack -> rack(fleet, rack.strip()).stream()),
                        zones.stream().flatMap(zone -> zone(fleet, zone.strip()).stream()))
                .flatMap(Function.identity())
                .distinct()
                .sorted(Comparator.comparingInt(NodeRow::node))
                .toList();
    }

    /** Returns the chunks of the selected nodes, ordered by ID. */
    public List<ChunkRow> chunks(final Fleet fleet) {
        final Set<Integer> ids = nodes(fleet).stream().map(NodeRow::node).collect(Collectors.toSet());
        return fleet.chunks().stream()
                .filter(chunk -> ids.contains(chunk.node()))
                .sorted(Comparator.comparingInt(ChunkRow::chunk))
                .toList();
    }

    /**
     * Returns the selected nodes, for asking the server whether they may be stopped. A single rack or zone is sent by
     * its domain ID, and so may have any number of nodes.
     */
    public StopSet stopSet(final BlockingQueries state) {
        final List<NodeRow> nodes = nodes(Fleet.of(state));
        if (!named.isEmpty() || racks.size() + zones.size() != 1) {
            return new StopSet(0, nodes);
        }
        final NodeRow any = nodes.getFirst();
        return StopSet.ofDomain(
                new FleetQueries(state).topology(),
                racks.isEmpty() ? List.of(any.zone()) : List.of(any.zone(), any.rack()),
                nodes);
    }

    /** Formats the selected nodes' names, as in {@code n1, n2}. */
    public String names(final Fleet fleet) {
        return Lines.abbreviate(
                nodes(fleet).stream().map(node -> fleet.nodeName(node.node())).toList());
    }

    private static NodeRow node(final Fleet fleet, final IdOrName named) {
        final NodeRow node =
                named.id().isPresent() ? fleet.node(named.id().orElseThrow()) : FleetSearch.node(fleet, named.text());
        if (node == null) {
            throw new ToolException("no node " + named.text() + "; 'stowage node list' shows all");
        }
        return node;
    }

    private static List<NodeRow> rack(final Fleet fleet, final String name) {
        final List<NodeRow> found = fleet.nodes().stream()
                .filter(node -> name.equals(node.rack()) || name.equals(path(node)))
                .toList();
        final List<String> paths =
                found.stream().map(NodeChoice::path).distinct().sorted().toList();
        if (paths.size() != 1) {
            throw new ToolException(
                    paths.isEmpty()
                            ? "no rack '" + name + "'; 'stowage topology show' shows all"
                            : "the rack name is ambiguous; choose one of " + Lines.abbreviate(paths));
        }
        return found;
    }

    private static List<NodeRow> zone(final Fleet fleet, final String name) {
        final List<NodeRow> found =
                fleet.nodes().stream().filter(node -> name.equals(node.zone())).toList();
        if (found.isEmpty()) {
            throw new ToolException("no zone '" + name + "'; 'stowage topology show' shows all");
        }
        return found;
    }

    private static String path(final NodeRow node) {
        return node.zone() + '/' + node.rack();
    }
}
