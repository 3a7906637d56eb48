package io.stowage.tools.cli;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import com.github.freva.asciitable.OverflowBehaviour;
import io.stowage.common.text.Look;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Rows as a table of plain characters; states are coloured where a screen shows colours. */
public final class Table {
    private static final Pattern WORDS =
            Pattern.compile("\\b(HEALTHY|INITIALIZING|WARNING|DISCONNECTED|LOST|MAINTENANCE|SUBHEALTH|REMOVING)\\b");
    private static final Map<String, String> COLOURS = Map.of("HEALTHY", "32", "DISCONNECTED", "31", "LOST", "31");
    private static final String OTHER_COLOUR = "33";
    private static final int UNLIMITED = 10_000;

    private Table() {}

    /** Draws a table. */
    public static <T> String of(final List<T> rows, final List<Column<T>> columns, final boolean hasColour) {
        return of(rows, columns, new Look(hasColour, Integer.MAX_VALUE));
    }

    /**
     * Draws a table that fits a screen, if that can be done without the columns that matter least.
     *
     * @param look of the place where it is shown.
     * @return lines, without a last line end; the last one names what was left out.
     */
    public static <T> String of(final List<T> rows, final List<Column<T>> columns, final Look look) {
        final List<Drawn> all = columns.stream()
                .map(column -> new Drawn(
                        column.title(),
                        column.isFigure(),
                        column.rank(),
                        rows.stream()
                                .map(row -> String.valueOf(column.text().apply(row)))
                                .toList()))
                .toList();
        final List<Drawn> shown = new ArrayList<>(all);
        while (shown.stream().mapToInt(Drawn::width).sum() - 1 > look.width()) {
            final Drawn least = Collections.max(shown, Comparator.comparingInt(Drawn::rank));
            if (least.rank() == 0) {
                break;
            }
            shown.remove(least);
        }
        final String table = draw(shown, rows.size(), look.hasColour());
        return shown.size() == all.size()
                ? table
                : table + "\nnot shown: "
                        + all.stream()
                                .filter(column -> !shown.contains(column))
                                .map(Drawn::title)
                                .collect(Collectors.joining(", "))
                        + "; --wide shows all";
    }

    /** A column as it is shown. */
    private record Drawn(String title, boolean isFigure, int rank, List<String> cells) {
        /** With a blank on each side. */
        private int width() {
            return 2
                    + Math.max(
                            title.length(),
                            cells.stream().mapToInt(String::length).max().orElse(0));
        }
    }

    private static String draw(final List<Drawn> columns, final int rowCount, final boolean hasColour) {
        final List<ColumnData<Integer>> drawn = new ArrayList<>();
        for (final Drawn column : columns) {
            final HorizontalAlign align = column.isFigure() ? HorizontalAlign.RIGHT : HorizontalAlign.LEFT;
            drawn.add(new com.github.freva.asciitable.Column()
                    .header(column.title())
                    .headerAlign(align)
                    .dataAlign(align)
                    .maxWidth(UNLIMITED, OverflowBehaviour.NEWLINE)
                    .with(row -> column.cells().get(row)));
        }
        final String plain = AsciiTable.builder()
                .border(AsciiTable.NO_BORDERS)
                .data(IntStream.range(0, rowCount).boxed().toList(), drawn)
                .asString();
        final StringBuilder lines = new StringBuilder();
        plain.lines()
                .map(String::stripTrailing)
                .forEach(line -> lines.append(lines.isEmpty() ? "" : "\n").append(line));
        return hasColour ? coloured(lines.toString()) : lines.toString();
    }

    private static String coloured(final String lines) {
        return WORDS.matcher(lines)
                .replaceAll(word ->
                        "\033[" + COLOURS.getOrDefault(word.group(), OTHER_COLOUR) + 'm' + word.group() + "\033[0m");
    }
}
