package io.stowage.tools.topology;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.common.status.Usage;
import io.stowage.common.text.NaturalOrder;
import io.stowage.tools.cli.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds the indented tree of zones, racks, bricks, nodes and chunks, with the totals of each subtree. */
final class TopologyTree {
    static final List<Column<Branch>> COLUMNS = List.of(
            Column.<Branch>word("NAME", branch -> "  ".repeat(branch.indent()) + branch.name())
                    .withAliases(branch -> List.of(branch.name())),
            Column.<Branch>count("NODES", Branch::nodes).optional(2),
            Column.count("CHUNKS", branch -> branch.usage().chunks()),
            Column.word("STATE", Branch::state),
            Column.size("CAPACITY", branch -> branch.usage().capacityBytes()),
            Column.<Branch>size("ALLOCATED", branch -> branch.usage().capacityAllocated())
                    .optional(1),
            Column.share(
                    "FULL",
                    branch -> branch.usage().capacityAllocated(),
                    branch -> branch.usage().capacityBytes()));

    private final Depth depth;
    private final UnaryOperator<List<Branch>> order;
    private final List<Branch> lines = new ArrayList<>();

    private TopologyTree(final Depth depth, final UnaryOperator<List<Branch>> order) {
        this.depth = depth;
        this.order = order;
    }

    /** The lowest level that the tree shows. */
    enum Depth {
        ZONE,
        RACK,
        BRICK,
        NODE,
        CHUNK
    }

    /** A chunk with its node, or a node without chunks. */
    record Leaf(NodeRow node, @Nullable ChunkRow chunk) {
        Usage usage() {
            return chunk == null ? Usage.NONE : Usage.of(chunk);
        }

        String state() {
            if (chunk != null) {
                return Usage.state(chunk);
            }
            return node.maintenance() ? "MAINTENANCE" : "-";
        }
    }

    /** A line of the tree. */
    record Branch(int indent, String name, int nodes, Usage usage, String state, List<Leaf> leaves) {}

    /**
     * Returns the lines of the tree.
     *
     * @param order reorders siblings, which it receives sorted by name.
     */
    static List<Branch> of(final List<Leaf> leaves, final Depth depth, final UnaryOperator<List<Branch>> order) {
        final TopologyTree tree = new TopologyTree(depth, order);
        tree.add(leaves, Depth.ZONE, 0);
        return tree.lines;
    }

    private void add(final List<Leaf> leaves, final Depth level, final int indent) {
        if (level.compareTo(depth) > 0) {
            return;
        }
        final List<Branch> branches = new ArrayList<>();
        final List<Leaf> withoutBrick = new ArrayList<>();
        by(leaves, key(level)).forEach((key, group) -> {
            if (key.isEmpty()) {
                withoutBrick.addAll(group);
            } else {
                branches.add(branch(indent, name(level, group.getFirst()), group));
            }
        });
        branches.sort(Comparator.comparing(Branch::name, NaturalOrder::compare));
        for (final Branch branch : order.apply(branches)) {
            lines.add(branch);
            if (level != Depth.CHUNK) {
                add(branch.leaves(), Depth.values()[level.ordinal() + 1], indent + 1);
            }
        }
        if (!withoutBrick.isEmpty() && level == Depth.BRICK) {
            add(withoutBrick, Depth.NODE, indent);
        }
    }

    private static Map<String, List<Leaf>> by(final List<Leaf> leaves, final Function<Leaf, String> key) {
        final Map<String, List<Leaf>> groups = new LinkedHashMap<>();
        leaves.forEach(leaf -> groups.computeIfAbsent(key.apply(leaf), any -> new ArrayList<>())
                .add(leaf));
        return groups;
    }

    /**
     * Returns the grouping key for a level. The key is empty at BRICK level for a node without a brick, and at CHUNK
     * level for a node without chunks.
     */
    private static Function<Leaf, String> key(final Depth level) {
        return switch (level) {
            case ZONE -> leaf -> '/' + leaf.node().zone();
            case RACK -> leaf -> '/' + leaf.node().rack();
            case BRICK -> leaf -> leaf.node().brick();
            case NODE -> leaf -> Integer.toString(leaf.node().node());
            case CHUNK ->
                leaf -> leaf.chunk() == null
                        ? ""
                        : Integer.toString(leaf.chunk().chunk());
        };
    }

    private static String name(final Depth level, final Leaf leaf) {
        final NodeRow node = leaf.node();
        final String host = node.name().isEmpty() ? node.dataIp() : node.name();
        return switch (level) {
            case ZONE -> "zone " + node.zone();
            case RACK -> "rack " + node.rack();
            case BRICK -> "brick " + node.brick();
            case NODE -> "node " + host;
            case CHUNK ->
                "chunk "
                        + (leaf.chunk() == null
                                ? ""
                                : leaf.chunk().chunk() + " :" + leaf.chunk().port());
        };
    }

    private static Branch branch(final int indent, final String name, final List<Leaf> leaves) {
        final Usage usage = leaves.stream().map(Leaf::usage).reduce(Usage.NONE, Usage::plus);
        return new Branch(
                indent,
                name,
                (int) leaves.stream()
                        .mapToInt(leaf -> leaf.node().node())
                        .distinct()
                        .count(),
                usage,
                usage.chunks() == 0 ? leaves.getFirst().state() : usage.state(),
                leaves);
    }
}
