package io.stowage.tools.node;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Created;
import io.stowage.client.blocking.NodeRow;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.status.NewRefusals;
import io.stowage.common.status.Rows;
import io.stowage.common.status.Usage;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.connect.TableCommand;
import io.stowage.tools.drain.DrainCommands;
import io.stowage.tools.node.stop.MaintenanceCommand;
import io.stowage.tools.node.stop.MayStop;
import io.stowage.tools.node.stop.RollCommand;
import io.stowage.tools.node.stop.Unlock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stowage node}: the commands that list and manage storage machines. */
@Command(
        name = "node",
        description =
                "Nodes: list, show, register, move, rename, drain, replace, remove, maintenance, may-stop, declare-lost, unlock, roll.",
        subcommands = {
            NodeCommand.ListNodes.class,
            NodeCommand.Show.class,
            NodeCommand.Register.class,
            NodeCommand.Move.class,
            NodeCommand.Rename.class,
            DrainCommands.DrainNodes.class,
            NodeDrains.Replace.class,
            NodeDrains.Remove.class,
            MaintenanceCommand.class,
            MayStop.class,
            DeclareNodesLost.class,
            Unlock.class,
            RollCommand.class
        })
public final class NodeCommand extends Group {
    private static final String NONE =
            "no nodes yet; start 'stowage agent' on the storage nodes, or 'stowage node register'";

    public NodeCommand() {}

    private static Listing<NodeRow> listing(final List<NodeRow> rows, final List<ChunkRow> chunks) {
        final Map<Integer, Usage> usage = Usage.by(chunks, ChunkRow::node);
        final Function<NodeRow, Usage> used = node -> usage.getOrDefault(node.node(), Usage.NONE);
        final boolean isMaintained = rows.stream().anyMatch(NodeRow::maintenance);
        return new Listing<>(
                rows,
                node -> json(node, used.apply(node)),
                List.of(
                        Column.<NodeRow>figure("NODE", NodeRow::node)
                                .withAliases(node -> List.of(node.name(), node.dataIp())),
                        Column.word("NAME", NodeRow::name),
                        Column.<NodeRow>word("DATA IP", NodeRow::dataIp).optional(1),
                        Column.<NodeRow>word("ZONE", NodeRow::zone).optional(4),
                        Column.<NodeRow>word("RACK", NodeRow::rack).optional(3),
                        Column.<NodeRow>word("BRICK", node -> node.brick().isEmpty() ? "-" : node.brick())
                                .optional(6),
                        Column.figure("CHUNKS", NodeRow::chunks),
                        Column.word("STATE", node -> used.apply(node).state()),
                        Column.<NodeRow>size(
                                        "CAPACITY", node -> used.apply(node).capacityBytes())
                                .optional(2),
                        Column.<NodeRow>size(
                                        "ALLOCATED", node -> used.apply(node).capacityAllocated())
                                .optional(5),
                        Column.share(
                                "FULL",
                                node -> used.apply(node).capacityAllocated(),
                                node -> used.apply(node).capacityBytes()),
                        Column.word("MAINTENANCE", NodeCommand::maintenance).optional(isMaintained ? 0 : 7)),
                NONE);
    }

    private static Map<String, @Nullable Object> json(final NodeRow node, final Usage usage) {
        final Map<String, @Nullable Object> json = Rows.node(node);
        json.put("state", usage.state());
        usage.addSpace(json);
        return json;
    }

    private static String maintenance(final NodeRow node) {
        if (!node.maintenance()) {
            return "-";
        }
        return node.maintenanceUntilMs() == 0
                ? "MAINTENANCE"
                : "MAINTENANCE until " + Instant.ofEpochMilli(node.maintenanceUntilMs());
    }

    private static NodeRow find(final BlockingQueries operator, final int node) {
        return operator.nodes().stream()
                .filter(row -> row.node() == node)
                .findFirst()
                .orElseThrow(() -> new ToolException("no node " + node + "; 'stowage node list' shows all"));
    }

    /** Lists all nodes. */
    @Command(name = "list", description = "List all nodes.")
    static final class ListNodes extends TableCommand {
        @Override
        protected Listing<?> listing(final BlockingQueries operator) {
            return NodeCommand.listing(operator.nodes(), operator.chunks());
        }
    }

    /** Shows one node and its chunks. */
    @Command(name = "show", description = "Show one node: location, state, last keepalive, free space and chunks.")
    static final class Show extends ListCommand {
        @Parameters(paramLabel = "NODE", description = "Node: its id, name or IP.")
        private IdOrName named = IdOrName.NONE;

        @Override
        protected Page page(final BlockingQueries operator) {
            final int node = named.node(operator);
            final NodeRow found = find(operator, node);
            final Fleet fleet = Fleet.of(operator);
            return NodePage.of(
                    found, listing(List.of(found), fleet.chunks()).toJson().apply(found), fleet, operator);
        }
    }

    /** Registers a node. */
    @Command(name = "register", description = "Register a node. Idempotent.")
    static final class Register extends ActionCommand {
        @Parameters(paramLabel = "IP", description = "Data IP, the node's identity.")
        private String ip = "";

        @Option(names = "--name", required = true, description = "Host name, for display.")
        private String name = "";

        @Option(names = "--zone", required = true, description = "Zone.")
        private String zone = "";

        @Option(names = "--rack", required = true, description = "Rack in the zone.")
        private String rack = "";

        @Option(names = "--brick", description = "Chassis in the rack.")
        private String brick = "";

        @Override
        protected int run(final BlockingOperator operator) {
            final Created created = operator.registerNode(ip, name, zone, rack, brick);
            return printOutcome(created.outcome(), "node " + created.id() + " is registered", "node", created.id());
        }
    }

    /** Renames a node. */
    @Command(name = "rename", description = "Change a node's host name.")
    static final class Rename extends ActionCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "Node: its id, name or IP.")
        private IdOrName named = IdOrName.NONE;

        @Parameters(index = "1", paramLabel = "NAME", description = "New host name.")
        private String name = "";

        @Override
        protected int run(final BlockingOperator operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_2, "renaming a node");
            final int node = named.node(operator);
            final NodeRow found = find(operator, node);
            // The engine allows duplicate node names, but they would be ambiguous in commands.
            for (final NodeRow other : FleetSearch.nodesNamed(operator.nodes(), name.strip())) {
                if (other.node() != node) {
                    throw new ToolException("'" + name + "' is already the name of node " + other.node() + " ("
                            + other.dataIp() + "); choose another name, or rename that node first");
                }
            }
            return printOutcome(
                    operator.command(() -> operator.client().renameNode(node, name)),
                    "node " + node + " is " + name + " now, not " + found.name(),
                    "node",
                    node);
        }
    }

    /** Moves nodes to another zone, rack or brick. */
    @Command(name = "move", description = "Move nodes and their chunks to another location in the topology.")
    static final class Move extends ActionCommand {
        @Parameters(paramLabel = "NODE", arity = "1..*", split = ",", description = "Nodes: id, name or IP.")
        private List<IdOrName> named = new ArrayList<>();

        @Option(names = "--zone", description = "Zone. Default: the cluster's only zone.")
        private String zone = "";

        @Option(names = "--rack", required = true, description = "Rack in the zone.")
        private String rack = "";

        @Option(names = "--brick", description = "Chassis in the rack; none if left out.")
        private String brick = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        protected int run(final BlockingOperator operator) {
            final Fleet fleet = Fleet.of(operator);
            final List<Integer> nodes =
                    named.stream().map(each -> each.node(operator)).distinct().toList();
            // Nothing is moved if one of them does not exist.
            nodes.forEach(node -> find(operator, node));
            final String target = zone.isBlank() ? onlyZone(fleet) : zone;
            final String names =
                    Lines.abbreviate(nodes.stream().map(fleet::nodeName).toList());
            final List<String> refusals = NewRefusals.afterMove(operator, fleet, nodes, target, rack, brick);
            if (!refusals.isEmpty()) {
                refusals.forEach(refusal -> terminal().error("warning: " + refusal));
                confirmation.require("Move " + names + '?' + NewRefusals.CONSEQUENCE);
            }
            return printOutcome(
                    sendEach(operator, nodes, node -> operator.client().moveNode(node, target, rack, brick)),
                    names + (nodes.size() == 1 ? " is" : " are") + " located in " + target + '/' + rack
                            + (brick.isEmpty() ? "" : '/' + brick),
                    "node",
                    nodes.getFirst(),
                    "nodes",
                    nodes);
        }

        private static String onlyZone(final Fleet fleet) {
            final List<String> zones = fleet.nodes().stream()
                    .map(NodeRow::zone)
                    .distinct()
                    .sorted()
                    .toList();
            if (zones.size() != 1) {
                throw new ToolException(
                        "the cluster has several zones; add --zone with one of " + Lines.abbreviate(zones));
            }
            return zones.getFirst();
        }
    }
}
