package io.stowage.tools.cli;

import io.stowage.common.text.DisplayWidth;
import io.stowage.common.text.OutputStyle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats rows as a plain-text table. State names are coloured if the terminal supports it. */
public final class Table {
    private static final Pattern WORDS =
            Pattern.compile("\\b(HEALTHY|INITIALIZING|WARNING|DISCONNECTED|LOST|MAINTENANCE|SUBHEALTH|REMOVING)\\b");
    private static final Map<String, String> COLOURS = Map.of("HEALTHY", "32", "DISCONNECTED", "31", "LOST", "31");
    private static final String OTHER_COLOUR = "33";

    private Table() {}

    /** Formats a table with all its columns, regardless of width. */
    public static <T> String of(final List<T> rows, final List<Column<T>> columns, final boolean hasColour) {
        return of(rows, columns, new OutputStyle(hasColour, Integer.MAX_VALUE));
    }

    /**
     * Formats a table, dropping optional columns as needed to fit the screen.
     *
     * @param style the width and colour support of the output.
     * @return the lines, without a final line ending. If columns were dropped, the last line names them.
     */
    public static <T> String of(final List<T> rows, final List<Column<T>> columns, final OutputStyle style) {
        final List<RenderedColumn> all = columns.stream()
                .map(column -> new RenderedColumn(
                        column.title(),
                        column.isFigure(),
                        column.rank(),
                        rows.stream()
                                .map(row -> String.valueOf(column.text().apply(row)))
                                .toList()))
                .toList();
        final List<RenderedColumn> shown = new ArrayList<>(all);
        while (shown.stream().mapToInt(RenderedColumn::width).sum() - 1 > style.width()) {
            final RenderedColumn least = Collections.max(shown, Comparator.comparingInt(RenderedColumn::rank));
            if (least.rank() == 0) {
                break;
            }
            shown.remove(least);
        }
        final String table = draw(shown, rows.size(), style.hasColour());
        return shown.size() == all.size()
                ? table
                : table + "\nnot shown: "
                        + all.stream()
                                .filter(column -> !shown.contains(column))
                                .map(RenderedColumn::title)
                                .collect(Collectors.joining(", "))
                        + "; --wide shows all";
    }

    /** A column whose cells have been converted to text. */
    private record RenderedColumn(String title, boolean isFigure, int rank, List<String> cells) {
        /** Returns the column's width, including one space on each side. */
        private int width() {
            return 2
                    + Stream.concat(Stream.of(title), cells.stream())
                            .flatMap(String::lines)
                            .mapToInt(DisplayWidth::of)
                            .max()
                            .orElse(0);
        }
    }

    private static String draw(final List<RenderedColumn> columns, final int rowCount, final boolean hasColour) {
        final int[] widths = columns.stream().mapToInt(RenderedColumn::width).toArray();
        final List<String> lines = new ArrayList<>();
        addRow(lines, columns, widths, RenderedColumn::title);
        IntStream.range(0, rowCount)
                .forEach(row ->
                        addRow(lines, columns, widths, column -> column.cells().get(row)));
        final String plain = String.join("\n", lines);
        return hasColour ? coloured(plain) : plain;
    }

    /** Appends a row, which takes as many lines as its tallest cell. */
    private static void addRow(
            final List<String> lines,
            final List<RenderedColumn> columns,
            final int[] widths,
            final Function<RenderedColumn, String> cell) {
        final List<List<String>> cells = columns.stream()
                .map(column -> cell.apply(column).lines().toList())
                .toList();
        final int height = cells.stream().mapToInt(List::size).reduce(1, Math::max);
        for (int at = 0; at < height; at++) {
            final StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                final String text = at < cells.get(i).size() ? cells.get(i).get(at) : "";
                final String padding = " ".repeat(widths[i] - 2 - DisplayWidth.of(text));
                line.append(' ')
                        .append(columns.get(i).isFigure() ? padding + text : text + padding)
                        .append(' ');
            }
            lines.add(line.toString().stripTrailing());
        }
    }

    private static String coloured(final String lines) {
        return WORDS.matcher(lines)
                .replaceAll(word ->
                        "\033[" + COLOURS.getOrDefault(word.group(), OTHER_COLOUR) + 'm' + word.group() + "\033[0m");
    }
}
