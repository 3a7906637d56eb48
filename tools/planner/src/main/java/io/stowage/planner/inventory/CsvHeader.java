package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The row of headings of a table, below whatever titles it has.
 *
 * @param indexes of the columns that are read.
 */
record CsvHeader(CsvRow row, char separator, Map<CsvColumn, Integer> indexes) {
    private static final String SEPARATORS = ";\t,|";
    private static final int ROWS_SEARCHED = 30;
    private static final int MAX_COLUMNS = 1_000;
    private static final Pattern UNIT_ALONE = Pattern.compile("(?i)[(\\[]?(%|[kmgtp]i?[bo]|bytes)?[)\\]]?");

    /** Finds it and the separator: the row with the most headings that are known, or else with the most cells. */
    static CsvHeader find(final InventoryFile file, final Hints hints) {
        final Map<CsvColumn, String> told = told(hints);
        final Comparator<CsvHeader> better = Comparator.comparingLong((CsvHeader each) -> each.row.cells().stream()
                        .filter(heading -> column(heading, told) != null)
                        .count())
                .thenComparingInt(each -> each.row.cells().size());
        final CsvHeader best = SEPARATORS
                .chars()
                .boxed()
                .flatMap(separator -> CsvRow.split(file, (char) (int) separator, ROWS_SEARCHED).stream()
                        .filter(row -> row.cells().size() > 1 && row.cells().size() <= MAX_COLUMNS)
                        .map(row -> new CsvHeader(row, (char) (int) separator, Map.of())))
                .reduce((first, other) -> better.compare(other, first) > 0 ? other : first)
                .orElseThrow(() -> file.fault(
                        "it is no inventory of Ceph, Ozone, HDFS, LINSTOR or SeaweedFS, and no table with commas,"
                                + " semicolons or tabs; 'stowage plan --help' names what to save"));
        final CsvHeader header = new CsvHeader(best.withUnits(file), best.separator, indexes(file, best.row, told));
        header.check(file, told);
        return header;
    }

    /** Its row, joined with the next one if that holds nothing but units. */
    private CsvRow withUnits(final InventoryFile file) {
        return CsvRow.split(file, separator, ROWS_SEARCHED + 1).stream()
                .filter(below -> below.line() > row.line())
                .findFirst()
                .filter(below -> !below.isUnclosed() && below.cells().stream().allMatch(UNIT_ALONE.asMatchPredicate()))
                .map(units -> new CsvRow(
                        units.line(),
                        IntStream.range(0, row.cells().size())
                                .mapToObj(i -> (row.cell(i) + ' ' + units.cell(i)).strip())
                                .toList()))
                .orElse(row);
    }

    private static Map<CsvColumn, String> told(final Hints hints) {
        final Map<CsvColumn, String> told = new EnumMap<>(CsvColumn.class);
        hints.columns()
                .forEach((word, heading) -> told.put(
                        Stream.of(CsvColumn.values())
                                .filter(column -> column.word().equalsIgnoreCase(word.strip()))
                                .findFirst()
                                .orElseThrow(() -> new ToolException("--column knows no '" + word + "'; it takes "
                                        + Stream.of(CsvColumn.values())
                                                .map(CsvColumn::word)
                                                .collect(Collectors.joining(", ")))),
                        heading));
        if (hints.rackFrom() != null) {
            told.put(CsvColumn.RACK, hints.rackFrom());
        }
        if (hints.zoneFrom() != null) {
            told.put(CsvColumn.ZONE, hints.zoneFrom());
        }
        return told;
    }

    private static @Nullable CsvColumn column(final String heading, final Map<CsvColumn, String> told) {
        for (final Map.Entry<CsvColumn, String> each : told.entrySet()) {
            if (Findings.key(each.getValue()).equals(Findings.key(heading))) {
                return each.getKey();
            }
        }
        final CsvColumn usual = CsvColumn.of(heading);
        return usual == null || told.containsKey(usual) ? null : usual;
    }

    private static Map<CsvColumn, Integer> indexes(
            final InventoryFile file, final CsvRow row, final Map<CsvColumn, String> told) {
        final Map<CsvColumn, Integer> indexes = new EnumMap<>(CsvColumn.class);
        for (int i = 0; i < row.cells().size(); i++) {
            final CsvColumn column = column(row.cell(i), told);
            final Integer other = column == null ? null : indexes.put(column, i);
            if (column != null && other != null) {
                throw file.fault(
                        row.line(),
                        "both '" + row.cell(other) + "' and '" + row.cell(i) + "' may be the column for "
                                + column.word() + "; choose by --column '" + column.word() + '=' + row.cell(other)
                                + "'");
            }
        }
        return indexes;
    }

    private void check(final InventoryFile file, final Map<CsvColumn, String> told) {
        final String headings = "among the headings " + Findings.some(row.cells());
        told.forEach((column, heading) -> {
            if (!has(column) && !heading.equalsIgnoreCase(Hints.NONE)) {
                throw file.fault(row.line(), "there is no '" + heading + "' " + headings);
            }
        });
        if (!has(CsvColumn.NODE) || !has(size())) {
            final String missing = (has(CsvColumn.NODE) ? CsvColumn.DISK_SIZE : CsvColumn.NODE).word();
            throw file.fault(
                    row.line(),
                    "read as a table, it has no column for " + missing + ' ' + headings + "; name it by --column '"
                            + missing + "=HEADING'");
        }
    }

    /** The column that sizes are read from: the one that leaves least open. */
    CsvColumn size() {
        return has(CsvColumn.DISK_SIZE)
                ? CsvColumn.DISK_SIZE
                : has(CsvColumn.TOTAL_SIZE) ? CsvColumn.TOTAL_SIZE : CsvColumn.SIZE;
    }

    boolean has(final CsvColumn column) {
        return indexes.containsKey(column);
    }

    /** Empty where the table has no such column. */
    String cell(final CsvRow of, final CsvColumn column) {
        return of.cell(indexes.getOrDefault(column, -1));
    }

    String heading(final CsvColumn column) {
        return cell(row, column);
    }

    /** Says how it was understood. */
    void note(final Findings findings) {
        findings.note("Columns: "
                + indexes.keySet().stream()
                        .map(column -> column.word() + " = '" + heading(column) + "'")
                        .collect(Collectors.joining(", ")));
        for (int i = 0; i < row.cells().size(); i++) {
            if (!indexes.containsValue(i) && !row.cell(i).isEmpty()) {
                findings.note("Columns that are not read (--column WHAT=HEADING reads one)", row.cell(i));
            }
        }
    }
}
