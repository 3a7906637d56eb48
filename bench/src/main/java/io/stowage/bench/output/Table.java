package io.stowage.bench.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A text table with one row per element. The first column is left-aligned, and the others right-aligned. */
public final class Table<T> {
    private final List<T> rows;
    private final List<ColumnData<T>> columns = new ArrayList<>();

    /** Extracts a column's value from a row. */
    @FunctionalInterface
    public interface Cell<T> {
        /** Returns the cell's value, or null for an empty cell. */
        @Nullable
        Object of(T row);
    }

    Table(final List<T> rows) {
        this.rows = rows;
    }

    /** Adds a column of words or plain numbers. */
    public Table<T> column(final String title, final Cell<T> cell) {
        return column(title, "%s", cell);
    }

    /** Adds a column formatted with a {@link String#format} pattern. */
    public Table<T> column(final String title, final String format, final Cell<T> cell) {
        columns.add(new Column()
                .header(title)
                .dataAlign(columns.isEmpty() ? HorizontalAlign.LEFT : HorizontalAlign.RIGHT)
                .with(row -> {
                    final Object value = cell.of(row);
                    return value == null ? "" : Numbers.format(format, value);
                }));
        return this;
    }

    /** Adds a column that shows whether each row meets its target. */
    public Table<T> verdict(final String title, final Predicate<T> isMet) {
        return column(title, row -> Numbers.verdict(isMet.test(row)));
    }

    /** Renders the table, or returns an empty string if it has no rows. */
    String text() {
        return rows.isEmpty() ? "" : AsciiTable.getTable(AsciiTable.NO_BORDERS, rows, columns);
    }
}
