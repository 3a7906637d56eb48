package io.stowage.tools.chunk;

import io.stowage.client.blocking.NodeRow;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Column;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Columns that tell where something stands, alike in all lists. */
public final class PlaceColumns {
    private PlaceColumns() {}

    /** The node by its name; people may call it by id and address too. */
    public static <T> Column<T> node(final Fleet fleet, final ToIntFunction<T> node) {
        return Column.<T>word("NODE", row -> fleet.nodeName(node.applyAsInt(row)))
                .or(row -> {
                    final NodeRow found = fleet.node(node.applyAsInt(row));
                    return found == null ? List.of() : List.of(Integer.toString(found.node()), found.dataIp());
                });
    }

    /** The pool by its name; people may call it by id too. */
    public static <T> Column<T> pool(final Fleet fleet, final ToIntFunction<T> pool) {
        return Column.<T>word("POOL", row -> fleet.poolName(pool.applyAsInt(row)))
                .or(row -> List.of(Integer.toString(pool.applyAsInt(row))));
    }

    /** Zone, rack and brick, where a screen has room for them. */
    public static <T> List<Column<T>> domains(final Fleet fleet, final ToIntFunction<T> node) {
        return List.of(
                domain("ZONE", fleet, node, NodeRow::zone).minor(8),
                domain("RACK", fleet, node, NodeRow::rack).minor(7),
                domain("BRICK", fleet, node, NodeRow::brick).minor(9));
    }

    private static <T> Column<T> domain(
            final String title, final Fleet fleet, final ToIntFunction<T> node, final Function<NodeRow, String> name) {
        return Column.word(title, row -> {
            final NodeRow found = fleet.node(node.applyAsInt(row));
            return found == null || name.apply(found).isEmpty() ? "-" : name.apply(found);
        });
    }
}
