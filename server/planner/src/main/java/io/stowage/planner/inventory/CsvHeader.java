package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header row of a table, which may follow title lines.
 *
 * @param indexes the position of each column that is read.
 */
record CsvHeader(CsvRow row, char separator, Map<CsvColumn, Integer> indexes) {
    private static final String SEPARATORS = ";\t,|\u2502";
    private static final int ROWS_SEARCHED = 30;
    private static final int MAX_HEADING_LENGTH = 40;
    private static final int ROWS_COMPARED = 10_000;
    private static final Pattern SIZE_CELL = Pattern.compile("(?i).*\\d\\s*([kmgtp]i?[bo]?|b|bytes)");
    private static final Pattern UNIT_ALONE = Pattern.compile("(?i)[(\\[]?(%|[kmgtp]i?[bo]|bytes)?[)\\]]?");

    /**
     * Finds the header row and the separator. The row with the most recognised headings wins, and ties go to the row
     * with the most cells.
     */
    static CsvHeader find(final InventoryFile file, final Hints hints) {
        final Map<CsvColumn, String> explicitHeadings = explicitHeadings(hints);
        final Comparator<CsvHeader> better = Comparator.comparingLong((CsvHeader each) -> each.row.cells().stream()
                        .filter(heading -> column(heading, explicitHeadings) != null)
                        .count())
                .thenComparingInt(each -> each.row.cells().size());
        final CsvHeader best = SEPARATORS
                .chars()
                .boxed()
                .flatMap(separator -> CsvRow.split(file, (char) (int) separator, ROWS_SEARCHED).stream()
                        .filter(row -> row.cells().size() > 1 && row.cells().size() <= CsvRow.MAX_CELLS)
                        .map(row -> new CsvHeader(row, (char) (int) separator, Map.of())))
                .reduce((first, other) -> better.compare(other, first) > 0 ? other : first)
                .orElseThrow(() -> spaceSeparated(file)
                        .orElseGet(() -> file.fault(
                                "it is not an inventory of Ceph, Ozone, HDFS, LINSTOR or SeaweedFS, and not a table with commas,"
                                        + " semicolons or tabs; 'stowage plan --help' names what to save")));
        final CsvHeader header =
                new CsvHeader(best.withUnits(file), best.separator, best.indexes(file, explicitHeadings));
        header.check(file, explicitHeadings);
        return header;
    }

    /** Returns the error for a table whose headings are separated by spaces, or empty if the file has none. */
    private static Optional<ToolException> spaceSeparated(final InventoryFile file) {
        return file.lines()
                .limit(ROWS_SEARCHED)
                .filter(line -> line.text().chars().noneMatch(c -> SEPARATORS.indexOf(c) >= 0))
                .filter(line -> namesNodeAndSize(line.text()))
                .findFirst()
                .map(line -> file.fault(
                        line.number(),
                        "columns that are separated by spaces are not read; use commas, semicolons or tabs,"
                                + " or for Ceph save the output of 'ceph osd df tree'"));
    }

    private static boolean namesNodeAndSize(final String line) {
        final List<String> words = Stream.of(line.split(" +", CsvRow.MAX_CELLS))
                .filter(word -> word.length() <= MAX_HEADING_LENGTH)
                .toList();
        return Stream.of(CsvColumn.NODE, CsvColumn.SIZE)
                .allMatch(column -> words.stream().anyMatch(word -> CsvColumn.of(word) == column));
    }

    /** Returns the header row, merged with the next row if that contains only units. */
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

    private static Map<CsvColumn, String> explicitHeadings(final Hints hints) {
        final Map<CsvColumn, String> explicitHeadings = new EnumMap<>(CsvColumn.class);
        hints.columns()
                .forEach((word, heading) -> explicitHeadings.put(
                        Stream.of(CsvColumn.values())
                                .filter(column -> column.optionName().equalsIgnoreCase(word.strip()))
                                .findFirst()
                                .orElseThrow(() -> new ToolException("--column knows no '" + word + "'; it takes "
                                        + Stream.of(CsvColumn.values())
                                                .map(CsvColumn::optionName)
                                                .collect(Collectors.joining(", ")))),
                        heading));
        if (hints.rackFrom() != null) {
            explicitHeadings.put(CsvColumn.RACK, hints.rackFrom());
        }
        if (hints.zoneFrom() != null) {
            explicitHeadings.put(CsvColumn.ZONE, hints.zoneFrom());
        }
        return explicitHeadings;
    }

    private static @Nullable CsvColumn column(final String heading, final Map<CsvColumn, String> explicitHeadings) {
        for (final Map.Entry<CsvColumn, String> each : explicitHeadings.entrySet()) {
            if (InventoryBuilder.key(each.getValue()).equals(InventoryBuilder.key(heading))) {
                return each.getKey();
            }
        }
        final CsvColumn usual = CsvColumn.of(heading);
        return usual == null || explicitHeadings.containsKey(usual) ? null : usual;
    }

    private Map<CsvColumn, Integer> indexes(final InventoryFile file, final Map<CsvColumn, String> explicitHeadings) {
        final Map<CsvColumn, List<Integer>> candidates = new EnumMap<>(CsvColumn.class);
        for (int i = 0; i < row.cells().size(); i++) {
            final CsvColumn column = column(row.cell(i), explicitHeadings);
            if (column != null) {
                candidates.computeIfAbsent(column, first -> new ArrayList<>()).add(i);
            }
        }
        final Map<CsvColumn, Integer> chosen = new EnumMap<>(CsvColumn.class);
        candidates.forEach((column, all) -> chosen.put(
                column,
                all.size() == 1 ? all.getFirst() : choose(file, column, all, chosen.getOrDefault(CsvColumn.NODE, -1))));
        // Next to a plain size column, a total with a fallback heading probably refers to the whole node rather than
        // the row.
        final Integer total = chosen.get(CsvColumn.TOTAL_SIZE);
        final Integer size = chosen.get(CsvColumn.SIZE);
        if (total != null
                && size != null
                && !explicitHeadings.containsKey(CsvColumn.TOTAL_SIZE)
                && CsvColumn.TOTAL_SIZE.isRare(row.cell(total))
                && !CsvColumn.SIZE.isRare(row.cell(size))) {
            chosen.remove(CsvColumn.TOTAL_SIZE);
        }
        return chosen;
    }

    /**
     * Returns the best of the column indexes in {@code all}, whose headings have the same meaning. Prefers the disk
     * name that distinguishes the most disks, a size over a percentage, and a common heading over a rare one. Throws on
     * a tie, except for disk names and health.
     *
     * @param node the index of the node column, or -1.
     */
    private int choose(final InventoryFile file, final CsvColumn column, final List<Integer> all, final int node) {
        final List<CsvRow> rows = CsvRow.split(file, separator, ROWS_COMPARED).stream()
                .filter(below -> below.line() > row.line())
                .toList();
        final Comparator<Integer> usualFirst = Comparator.comparing(i -> column.isRare(row.cell(i)));
        if (column == CsvColumn.DISK) {
            final Map<Integer, Long> names = all.stream()
                    .collect(Collectors.toMap(
                            i -> i,
                            i -> rows.stream()
                                    .filter(below -> !below.cell(i).isEmpty())
                                    .map(below -> List.of(below.cell(node), below.cell(i)))
                                    .distinct()
                                    .count()));
            return Collections.min(
                    all,
                    Comparator.<Integer>comparingLong(i -> -names.getOrDefault(i, 0L))
                            .thenComparing(
                                    i -> InventoryBuilder.key(row.cell(i)).startsWith("seri"))
                            .thenComparing(usualFirst));
        }
        List<Integer> left = all;
        if (column == CsvColumn.USED || column == CsvColumn.FREE) {
            final List<Integer> shares =
                    all.stream().filter(i -> isShare(i, rows)).toList();
            final List<Integer> sizes = all.stream()
                    .filter(i -> !shares.contains(i) && hasSizeUnit(i, rows))
                    .toList();
            left = !sizes.isEmpty() ? sizes : !shares.isEmpty() ? shares : all;
        }
        final List<Integer> best = left.stream().sorted(usualFirst).toList();
        if (best.size() > 1 && column != CsvColumn.HEALTH && usualFirst.compare(best.get(0), best.get(1)) == 0) {
            final String first = row.cell(best.get(0));
            throw file.fault(
                    row.line(),
                    "both '" + first + "' and '" + row.cell(best.get(1)) + "' may be the column for "
                            + column.optionName() + "; choose by --column '" + column.optionName() + '=' + first + "'");
        }
        return best.getFirst();
    }

    private boolean isShare(final int index, final List<CsvRow> rows) {
        return CsvColumn.unit(row.cell(index)).equals("%")
                || rows.stream().anyMatch(below -> below.cell(index).endsWith("%"));
    }

    private boolean hasSizeUnit(final int index, final List<CsvRow> rows) {
        return !CsvColumn.unit(row.cell(index)).isEmpty()
                || rows.stream()
                        .anyMatch(below -> SIZE_CELL.matcher(below.cell(index)).matches());
    }

    private void check(final InventoryFile file, final Map<CsvColumn, String> explicitHeadings) {
        final Optional<ToolException> spaces = indexes.isEmpty() ? spaceSeparated(file) : Optional.empty();
        if (spaces.isPresent()) {
            throw spaces.get();
        }
        final String headings = "among the headings "
                + InventoryBuilder.abbreviatedList(
                        row.cells().stream().filter(cell -> !cell.isEmpty()).toList());
        explicitHeadings.forEach((column, heading) -> {
            if (!has(column) && !heading.equalsIgnoreCase(Hints.NONE)) {
                throw file.fault(row.line(), "there is no '" + heading + "' " + headings);
            }
        });
        if (!has(CsvColumn.NODE) || !has(size())) {
            final String missing = (has(CsvColumn.NODE) ? CsvColumn.DISK_SIZE : CsvColumn.NODE).optionName();
            throw file.fault(
                    row.line(),
                    "read as a table, it has no column for " + missing + ' ' + headings + "; name it by --column '"
                            + missing + "=HEADING'");
        }
    }

    /**
     * Returns the table's size column: the size per disk if it has one, else the row's total size, else the plain size.
     */
    CsvColumn size() {
        return has(CsvColumn.DISK_SIZE)
                ? CsvColumn.DISK_SIZE
                : has(CsvColumn.TOTAL_SIZE) ? CsvColumn.TOTAL_SIZE : CsvColumn.SIZE;
    }

    boolean has(final CsvColumn column) {
        return indexes.containsKey(column);
    }

    /** Returns a row's cell in a column, or an empty string if the table has no such column. */
    String cell(final CsvRow of, final CsvColumn column) {
        return of.cell(indexes.getOrDefault(column, -1));
    }

    String heading(final CsvColumn column) {
        return cell(row, column);
    }

    /** Adds notes that list how each heading was interpreted and which were ignored. */
    void note(final InventoryBuilder builder) {
        builder.note("Columns: "
                + indexes.keySet().stream()
                        .map(column -> column.optionName() + " = '" + heading(column) + "'")
                        .collect(Collectors.joining(", ")));
        for (int i = 0; i < row.cells().size(); i++) {
            if (!indexes.containsValue(i) && !row.cell(i).isEmpty()) {
                builder.note("Columns that are not read (--column WHAT=HEADING reads one)", row.cell(i));
            }
        }
    }
}
