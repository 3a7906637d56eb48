package io.stowage.planner.inventory;

import io.stowage.common.text.ToolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises the totals and subtotals of a table, and compares them with the rows that they sum up. */
final class CsvSums {
    private static final String TOTAL =
            "(?:grand |sub[- ]?|sous[- ])?totals?(?: g[e\u00E9]n[e\u00E9]ral)?|sum(?: of)?|summe|gesamt"
                    + "|(?:gesamt|zwischen|teil)?(?:summe|ergebnis)|insgesamt|somme|suma|totale|totaal|overall";
    private static final String STATISTIC = "(?:grand )?(?:average|count|max|min)|avg|mean|mittelwert|moyenne|promedio";
    private static final Pattern TOTAL_WORD = word(TOTAL);
    private static final Pattern STATISTIC_WORD = word(STATISTIC);
    private static final Pattern NAME_WITH_DIGIT = Pattern.compile("[A-Za-z./_-]*+\\d[\\w./-]*+");
    private static final Pattern NAME_LIKE = Pattern.compile("(?i)max|min");

    /** Matches a disk name, but not a count such as {@code 2 disks} or the label of a total. */
    private static final Pattern DISK_NAME = Pattern.compile("(?iu)(?!(?:" + TOTAL + "|all)\\b)[\\p{L}/].*");

    private static final Pattern PUNCTUATION = Pattern.compile("^[\\s:()\\p{Pd}]++|[\\s:()\\p{Pd}]++$");
    private static final Pattern LAST_WORD = Pattern.compile("[\\s_-]++\\p{L}++$");
    private static final List<CsvColumn> NAMES =
            List.of(CsvColumn.RACK, CsvColumn.ZONE, CsvColumn.CLASS, CsvColumn.DISK);

    /** The relative error allowed in a total, because a spreadsheet may sum exact values but show rounded ones. */
    private static final double TOLERANCE = 0.01;

    private final InventoryFile file;
    private final CsvHeader header;
    private final CsvFigures figures;

    /** Sums by node, rack, zone and class. */
    private final Map<String, Sum> byName = new HashMap<>();

    private final Sum all = new Sum();
    private final Map<CsvRow, Sum> blocks = new HashMap<>();
    private final List<CsvRow> totals = new ArrayList<>();
    private Sum block = new Sum();

    private static final class Sum {
        private double capacityBytes;
        private double sizeCellBytes;
        private double usedBytes;
        private int rowCount;
    }

    CsvSums(final InventoryFile file, final CsvHeader header, final CsvFigures figures) {
        this.file = file;
        this.header = header;
        this.figures = figures;
    }

    /**
     * Returns a pattern that matches only whole words, so that a host named {@code total-1} is not mistaken for a
     * total.
     */
    private static Pattern word(final String words) {
        return Pattern.compile("(?iu)(?<![^\\s(])(?:" + words + ")(?![^\\s:)])");
    }

    /** Returns whether a row is labelled as a total, an average or a similar statistic. */
    static boolean isLabelled(final CsvHeader header, final CsvRow row) {
        return row.cells().stream().anyMatch(CsvSums::mayHaveWord)
                && (isTotal(header, row)
                        || labels(header, row)
                                .anyMatch(cell -> STATISTIC_WORD.matcher(cell).find()
                                        && !NAME_LIKE.matcher(cell).matches()));
    }

    /** Rules out names and figures such as {@code osd.12}, which spares most rows the slow search for labels. */
    private static boolean mayHaveWord(final String cell) {
        return !cell.isEmpty() && !NAME_WITH_DIGIT.matcher(cell).matches();
    }

    private static boolean isTotal(final CsvHeader header, final CsvRow row) {
        return labels(header, row).anyMatch(cell -> TOTAL_WORD.matcher(cell).find());
    }

    /**
     * Returns the cells that may hold a label such as "Total". Without a node, these are the rack, zone, class, disk
     * and first non-empty cells. With a node, those count only if they consist of the label alone; the node cell counts
     * too, unless it has several words and the row names a disk.
     */
    private static Stream<String> labels(final CsvHeader header, final CsvRow row) {
        final String node = header.cell(row, CsvColumn.NODE);
        final Stream<String> others = Stream.concat(
                NAMES.stream().map(column -> header.cell(row, column)),
                row.cells().stream().filter(cell -> !cell.isEmpty()).limit(1));
        if (node.isEmpty()) {
            return others;
        }
        final boolean namesDisk =
                DISK_NAME.matcher(header.cell(row, CsvColumn.DISK)).matches();
        return Stream.concat(
                Stream.of(node).filter(cell -> !namesDisk || !cell.contains(" ")),
                others.filter(cell -> TOTAL_WORD.matcher(cell.replace(":", "")).matches()));
    }

    /**
     * Finds total rows without a recognised label, as in a pivot table or in another language. Such a row names no
     * disk, and its size is the sum of the named disks of its node, of the node above it, or of the whole table.
     */
    Set<CsvRow> unlabelled(final List<CsvRow> rows, final InventoryBuilder builder) {
        final Map<String, Sum> named = new HashMap<>();
        final Sum allNamed = new Sum();
        final Map<CsvRow, String> nodeAbove = new LinkedHashMap<>();
        String node = "";
        String above = "";
        for (final CsvRow row : rows) {
            node = header.cell(row, CsvColumn.NODE).isEmpty()
                    ? node
                    : InventoryBuilder.key(header.cell(row, CsvColumn.NODE));
            if (header.cell(row, CsvColumn.DISK).isEmpty()) {
                nodeAbove.put(row, above);
                above = "";
            } else {
                above = node;
                for (final Sum sum : List.of(allNamed, named.computeIfAbsent(node, first -> new Sum()))) {
                    sum.sizeCellBytes += read(row, figures::size);
                    sum.rowCount++;
                }
            }
        }
        final Set<CsvRow> found = new HashSet<>();
        final Set<CsvRow> besideOneDisk = new HashSet<>();
        nodeAbove.forEach((row, last) -> {
            final String cell = header.cell(row, CsvColumn.NODE);
            final Sum own = named.getOrDefault(
                    InventoryBuilder.key(cell),
                    named.get(InventoryBuilder.key(LAST_WORD.matcher(cell).replaceFirst(""))));
            if (own != null) {
                if (hasSize(row, own)) {
                    (own.rowCount > 1 ? found : besideOneDisk).add(row);
                }
            } else if (!cell.isEmpty()
                    && Stream.of(named.getOrDefault(last, allNamed), allNamed)
                            .anyMatch(sum -> sum.rowCount > 1 && hasSize(row, sum))) {
                found.add(row);
                builder.warn(
                        "Left out, because they have the size of the disks above them (name the disk if it is one)",
                        cell);
            }
        });
        // A row with the size of its node's only named disk is a second disk, unless the table has other subtotals.
        if (!found.isEmpty()) {
            found.addAll(besideOneDisk);
        }
        return found;
    }

    private boolean hasSize(final CsvRow row, final Sum sum) {
        return Math.abs(read(row, figures::size) - sum.sizeCellBytes) <= sum.sizeCellBytes * TOLERANCE;
    }

    /** Adds a row of disks to the sums. Rows and totals must be added in file order. */
    void add(final CsvRow row, final Place place, final long capacityBytes, final long usedBytes) {
        final double sizeCell = Math.max(0, read(row, figures::size));
        Stream.concat(
                        Stream.of(all, block),
                        Stream.of(place.node(), place.rack(), place.zone(), header.cell(row, CsvColumn.CLASS))
                                .map(InventoryBuilder::key)
                                .filter(name -> !name.isEmpty())
                                .distinct()
                                .map(name -> byName.computeIfAbsent(name, first -> new Sum())))
                .forEach(sum -> {
                    sum.capacityBytes += capacityBytes;
                    sum.sizeCellBytes += sizeCell;
                    sum.usedBytes += Math.max(0, usedBytes);
                });
    }

    void addTotal(final CsvRow row) {
        if (isTotal(header, row)) {
            totals.add(row);
            blocks.put(row, block);
            block = new Sum();
        }
    }

    void check(final InventoryBuilder builder) {
        for (final CsvRow total : totals) {
            final List<Sum> scopes = scopes(total);
            check(
                    total,
                    header.size(),
                    read(total, figures::size),
                    scopes.stream()
                            .flatMap(sum -> Stream.of(sum.capacityBytes, sum.sizeCellBytes))
                            .toList(),
                    builder);
            // With a capacity of 0 a percentage evaluates to 0, and so is not checked.
            check(
                    total,
                    CsvColumn.USED,
                    read(total, row -> figures.amount(row, CsvColumn.USED, 0)),
                    scopes.stream().map(sum -> sum.usedBytes).toList(),
                    builder);
        }
    }

    /** Returns the sums that a total row may refer to, the most likely first. */
    private List<Sum> scopes(final CsvRow total) {
        final List<Sum> scopes = new ArrayList<>();
        labels(header, total)
                .map(cell -> PUNCTUATION
                        .matcher(TOTAL_WORD.matcher(cell).replaceAll(""))
                        .replaceAll(""))
                .flatMap(name -> Stream.of(name, name.substring(name.lastIndexOf(' ') + 1)))
                .map(InventoryBuilder::key)
                .filter(byName::containsKey)
                .forEach(name -> scopes.add(byName.get(name)));
        if (scopes.isEmpty()) {
            scopes.add(all);
        }
        scopes.add(blocks.get(total));
        return scopes;
    }

    private void check(
            final CsvRow total,
            final CsvColumn column,
            final double stated,
            final List<Double> sums,
            final InventoryBuilder builder) {
        final Range range = Range.around(stated, stated * Math.max(TOLERANCE, figures.roundingError(total, column)));
        if (stated > 0 && sums.stream().noneMatch(sum -> range.overlaps(Range.around(sum, 0)))) {
            builder.checkTotal(
                    file,
                    "total '" + header.heading(column) + "' in line " + total.line(),
                    range,
                    Range.around(sums.getFirst(), 0));
        }
    }

    /**
     * Parses a cell, or returns -1 if it is not a number. A total need not fill every column, and the reader rejects
     * other such rows later.
     */
    private static double read(final CsvRow row, final ToLongFunction<CsvRow> figure) {
        try {
            return figure.applyAsLong(row);
        } catch (final ToolException noFigure) {
            return -1;
        }
    }
}
