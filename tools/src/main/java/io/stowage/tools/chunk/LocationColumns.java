package io.stowage.tools.chunk;

import io.stowage.client.blocking.NodeRow;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Column;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** The location columns (node, pool, zone, rack and brick) that several listings share. */
public final class LocationColumns {
    private LocationColumns() {}

    /** Returns the column of node names. Filters also match the node's ID and address. */
    public static <T> Column<T> node(final Fleet fleet, final ToIntFunction<T> node) {
        return Column.<T>word("NODE", row -> fleet.nodeName(node.applyAsInt(row)))
                .withAliases(row -> {
                    final NodeRow found = fleet.node(node.applyAsInt(row));
                    return found == null ? List.of() : List.of(Integer.toString(found.node()), found.dataIp());
                });
    }

    /** Returns the column of pool names. Filters also match the pool's ID. */
    public static <T> Column<T> pool(final Fleet fleet, final ToIntFunction<T> pool) {
        return Column.<T>word("POOL", row -> fleet.poolName(pool.applyAsInt(row)))
                .withAliases(row -> List.of(Integer.toString(pool.applyAsInt(row))));
    }

    /** Returns the zone, rack and brick columns, which are the first to be dropped on a narrow screen. */
    public static <T> List<Column<T>> domains(final Fleet fleet, final ToIntFunction<T> node) {
        return List.of(
                domain("ZONE", fleet, node, NodeRow::zone).optional(8),
                domain("RACK", fleet, node, NodeRow::rack).optional(7),
                domain("BRICK", fleet, node, NodeRow::brick).optional(9));
    }

    private static <T> Column<T> domain(
            final String title, final Fleet fleet, final ToIntFunction<T> node, final Function<NodeRow, String> name) {
        return Column.word(title, row -> {
            final NodeRow found = fleet.node(node.applyAsInt(row));
            return found == null || name.apply(found).isEmpty() ? "-" : name.apply(found);
        });
    }
}
