package io.stowage.tools.cli;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A list of rows that can be printed as a table or as JSON.
 *
 * @param toJson converts a row to JSON, with all its fields and sizes in bytes.
 * @param columns the table's columns, with the important fields in readable units.
 * @param whenEmpty the line printed instead of an empty table, which gives the reason and what to do.
 * @param <T> the row type.
 */
public record Listing<T>(
        List<T> rows, Function<T, Map<String, @Nullable Object>> toJson, List<Column<T>> columns, String whenEmpty)
        implements Page {
    @Override
    public Object json() {
        return rows.stream().map(toJson).toList();
    }

    @Override
    public String text(final OutputStyle style) {
        return rows.isEmpty() ? whenEmpty : Table.of(rows, columns, style);
    }
}
