package io.stowage.tools.topology;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.DomainRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.common.status.Rows;
import io.stowage.common.status.Usage;
import io.stowage.common.text.Page;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.tools.chunk.LocationColumns;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.Group;
import io.stowage.tools.cli.ListOptions;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.topology.TopologyTree.Branch;
import io.stowage.tools.topology.TopologyTree.Depth;
import io.stowage.tools.topology.TopologyTree.Leaf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stowage topology}: shows the hierarchy of failure domains. */
@Command(
        name = "topology",
        description = "Topology: show.",
        subcommands = {TopologyCommand.Show.class})
public final class TopologyCommand extends Group {
    public TopologyCommand() {}

    /** Prints the tree of zones, racks, bricks, nodes and chunks. */
    @Command(
            name = "show",
            description = {
                "Show zones, racks, bricks, nodes and chunks as a tree, sorted by name, with capacity and usage.",
                "Filters select chunks, and totals cover only those chunks. --sort orders entries that have the same parent."
            })
    static final class Show extends ListCommand {
        /** The most lines that the default depth may produce on a terminal. */
        private static final int MAX_TERMINAL_LINES = 200;

        @Option(
                names = "--depth",
                paramLabel = "LEVEL",
                description =
                        "Lowest level to show: ${COMPLETION-CANDIDATES}. Default: CHUNK; on a terminal, a higher level if that exceeds "
                                + MAX_TERMINAL_LINES + " lines.")
        private @Nullable Depth depth;

        @Mixin
        private ListOptions chosen = new ListOptions();

        @Override
        protected Page page(final BlockingQueries operator) {
            final Fleet fleet = Fleet.of(operator);
            final Listing<Leaf> leaves = chosen.filter(leaves(fleet));
            final List<Map<String, @Nullable Object>> json = json(new FleetQueries(operator).topology(), leaves.rows());
            if (leaves.rows().isEmpty()) {
                return Page.of(json, leaves.whenEmpty());
            }
            final Depth shown = depth == null ? defaultDepth(leaves.rows()) : depth;
            final List<Branch> lines = lines(leaves.rows(), shown);
            final Listing<Branch> tree =
                    new Listing<>(chosen.first(lines), branch -> Map.of(), TopologyTree.COLUMNS, "");
            final String more = depth == null && shown != Depth.CHUNK
                    ? "\n--depth CHUNK shows all chunks of the " + Text.count(nodes(leaves.rows()), "node")
                            + ", --rack RACK those of one rack"
                    : "";
            return Page.of(json, style -> tree.text(style) + more);
        }

        private List<Branch> lines(final List<Leaf> leaves, final Depth down) {
            return TopologyTree.of(leaves, down, branches -> chosen.sort(branches, TopologyTree.COLUMNS));
        }

        /**
         * Returns the default depth: the deepest that stays within the line limit on a terminal, and the full depth
         * otherwise.
         */
        private Depth defaultDepth(final List<Leaf> leaves) {
            return Stream.of(Depth.CHUNK, Depth.NODE, Depth.RACK)
                    .filter(down ->
                            !terminal().isScreen() || lines(leaves, down).size() <= MAX_TERMINAL_LINES)
                    .findFirst()
                    .orElse(Depth.ZONE);
        }

        private static long nodes(final List<Leaf> leaves) {
            return leaves.stream()
                    .mapToInt(leaf -> leaf.node().node())
                    .distinct()
                    .count();
        }

        private static Listing<Leaf> leaves(final Fleet fleet) {
            final Map<Integer, List<ChunkRow>> chunks =
                    fleet.chunks().stream().collect(Collectors.groupingBy(ChunkRow::node));
            final List<Leaf> leaves = new ArrayList<>();
            for (final NodeRow node : fleet.nodes()) {
                final List<ChunkRow> nodeChunks = chunks.getOrDefault(node.node(), List.of());
                nodeChunks.forEach(chunk -> leaves.add(new Leaf(node, chunk)));
                if (nodeChunks.isEmpty()) {
                    leaves.add(new Leaf(node, null));
                }
            }
            final List<Column<Leaf>> columns = new ArrayList<>(List.of(
                    Column.word(
                            "CHUNK",
                            leaf -> leaf.chunk() == null ? "-" : leaf.chunk().chunk()),
                    LocationColumns.node(fleet, leaf -> leaf.node().node()),
                    LocationColumns.pool(
                            fleet,
                            leaf -> leaf.chunk() == null ? 0 : leaf.chunk().pool()),
                    Column.word("STATE", Leaf::state),
                    Column.size("CAPACITY", leaf -> leaf.usage().capacityBytes()),
                    Column.size("ALLOCATED", leaf -> leaf.usage().capacityAllocated()),
                    Column.share(
                            "FULL",
                            leaf -> leaf.usage().capacityAllocated(),
                            leaf -> leaf.usage().capacityBytes())));
            columns.addAll(LocationColumns.domains(fleet, leaf -> leaf.node().node()));
            return new Listing<>(leaves, leaf -> Map.of(), columns, "no topology yet: no node is registered");
        }

        /** Returns, as JSON, the zones, racks and bricks that contain a selected chunk or node. */
        private static List<Map<String, @Nullable Object>> json(
                final List<DomainRow> domains, final List<Leaf> leaves) {
            final Map<String, Usage> usage = new HashMap<>();
            for (final Function<NodeRow, String> path : PATHS) {
                leaves.forEach(leaf -> usage.merge(path.apply(leaf.node()), leaf.usage(), Usage::plus));
            }
            final Map<Integer, DomainRow> byId =
                    domains.stream().collect(Collectors.toMap(DomainRow::domain, Function.identity()));
            return domains.stream()
                    .filter(domain -> usage.containsKey(path(domain, byId)))
                    .map(domain -> json(domain, usage.getOrDefault(path(domain, byId), Usage.NONE)))
                    .toList();
        }

        private static String path(final DomainRow domain, final Map<Integer, DomainRow> byId) {
            final DomainRow parent = byId.get(domain.parent());
            return (parent == null ? "" : path(parent, byId)) + '/' + domain.name();
        }

        private static final List<Function<NodeRow, String>> PATHS = List.of(
                node -> '/' + node.zone(),
                node -> '/' + node.zone() + '/' + node.rack(),
                node -> '/' + node.zone() + '/' + node.rack() + '/' + node.brick());

        private static Map<String, @Nullable Object> json(final DomainRow domain, final Usage usage) {
            final Map<String, @Nullable Object> json = Rows.domain(domain);
            json.put("chunks", usage.chunks());
            json.put("state", usage.state());
            usage.addSpace(json);
            return json;
        }
    }
}
