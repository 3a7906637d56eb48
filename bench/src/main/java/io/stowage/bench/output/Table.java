package io.stowage.bench.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A table for people, with a row for each of some records: the first column to the left, the others to the right. */
public final class Table<T> {
    private final List<T> rows;
    private final List<ColumnData<T>> columns = new ArrayList<>();

    /** What a column shows of a row; null leaves the cell empty. */
    @FunctionalInterface
    public interface Cell<T> {
        /** The value. */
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

    /** Adds a column of figures in a format of {@link String#format}. */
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

    /** Adds a column that says whether a row keeps its target. */
    public Table<T> verdict(final String title, final Predicate<T> isMet) {
        return column(title, row -> Numbers.verdict(isMet.test(row)));
    }

    /** The table as text. */
    String text() {
        return rows.isEmpty() ? "" : AsciiTable.getTable(AsciiTable.NO_BORDERS, rows, columns);
    }
}
