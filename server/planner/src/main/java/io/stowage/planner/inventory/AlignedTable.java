package io.stowage.planner.inventory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a table whose columns are separated by spaces, as commands print them, to one with tabs. */
final class AlignedTable {
    private static final int LINES_SEARCHED = 30;
    private static final int MAX_HEADING_LENGTH = 40;

    /** Stands for the space between a number and its unit, which separates no columns. */
    private static final String JOINT = "\u202F";

    private static final Pattern BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=(?:[KMGTP]i?B|[KMGTP]i|kB|B|%)(?!\\S))");

    /** Matches a prompt, a code fence, a rule, or a single word such as an ellipsis. */
    private static final Pattern NO_ROW =
            Pattern.compile("\\s*+(?:(?:\\[\\S++ )?\\S*[$#](?: .*)?|[-=+ ]++|\\S++\\s*+)");

    private static final Pattern DF_OR_LSBLK =
            Pattern.compile("\\s*+(?:Filesystem\\s.*\\sMounted on|NAME\\s++MAJ:MIN\\s.*)\\s*+");

    private AlignedTable() {}

    /**
     * Returns the file with tabs between its columns and the same line numbers, or unchanged if it has no such table.
     *
     * @param columnOf gives the column for a heading, or null.
     */
    static InventoryFile withTabs(final InventoryFile file, final Function<String, @Nullable CsvColumn> columnOf) {
        final List<InventoryFile.Line> top = file.lines().limit(LINES_SEARCHED).toList();
        final InventoryFile.Line header = top.stream()
                .filter(line -> isHeader(line.text(), columnOf))
                .findFirst()
                .orElse(null);
        if (header == null) {
            if (top.stream().anyMatch(line -> DF_OR_LSBLK.matcher(line.text()).matches())) {
                throw file.fault("the output of df or lsblk does not say which node and which disks store the data;"
                        + " write a table with the columns node, disk, size and used");
            }
            return file;
        }
        final List<InventoryFile.Line> table = file.lines()
                .filter(line -> line.number() == header.number()
                        || (line.number() > header.number()
                                && !NO_ROW.matcher(line.text()).matches()))
                .toList();
        file.checkEntryLimit(table.size());
        for (final InventoryFile.Line line : table) {
            if (!words(line.text()).equals(words(header.text())) && isHeader(line.text(), columnOf)) {
                throw file.fault(
                        line.number(),
                        "a second table with other columns begins here; write one table, with a column 'state' for the nodes that are down");
            }
        }
        final List<List<String>> cells = cells(table.stream()
                .map(line -> BEFORE_UNIT.matcher(line.text()).replaceAll(JOINT))
                .toList());
        if (cells.getFirst().stream().anyMatch(heading -> isSeveralHeadings(heading, columnOf))) {
            throw file.fault(
                    header.number(),
                    "the columns are separated by spaces, but the rows do not line up with them; remove other text, use"
                            + " commas, semicolons or tabs, or for Ceph save the output of 'ceph osd df tree'");
        }
        final List<String> lines =
                new ArrayList<>(file.text().lines().limit(header.number() - 1L).toList());
        for (int i = 0; i < table.size(); i++) {
            while (lines.size() < table.get(i).number() - 1) {
                lines.add("");
            }
            lines.add(String.join("\t", cells.get(i)).replace(JOINT, " "));
        }
        return new InventoryFile(file.name(), String.join("\n", lines), List.of());
    }

    private static boolean isHeader(final String line, final Function<String, @Nullable CsvColumn> columnOf) {
        final Set<CsvColumn> columns = columnsOfWords(line, columnOf);
        return columns.contains(CsvColumn.NODE)
                && Stream.of(CsvColumn.SIZE, CsvColumn.DISK_SIZE, CsvColumn.TOTAL_SIZE, CsvColumn.FREE)
                        .anyMatch(columns::contains)
                // A title may have the same words, but the headings of a command's output have no digits or
                // punctuation.
                && line.chars().noneMatch(c -> Character.isDigit(c) || ",;|\t$".indexOf(c) >= 0)
                && !line.strip().endsWith(":");
    }

    /** Returns whether a row that does not line up has joined columns. */
    private static boolean isSeveralHeadings(
            final String heading, final Function<String, @Nullable CsvColumn> columnOf) {
        return heading.contains("  ")
                || (columnOf.apply(heading) == null
                        && columnsOfWords(heading, columnOf).size() > 1);
    }

    private static Set<CsvColumn> columnsOfWords(
            final String text, final Function<String, @Nullable CsvColumn> columnOf) {
        return words(text).stream()
                .filter(word -> word.length() <= MAX_HEADING_LENGTH)
                .map(columnOf)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private static List<String> words(final String line) {
        return List.of(line.strip().split(" +", CsvRow.MAX_CELLS));
    }

    /** Splits the lines into words if all have equally many, and otherwise by position. The first is the header. */
    private static List<List<String>> cells(final List<String> lines) {
        final List<List<String>> words = lines.stream().map(AlignedTable::words).toList();
        if (words.stream().allMatch(row -> row.size() == words.getFirst().size())) {
            return words;
        }
        final List<Integer> starts = columnStarts(lines.getFirst(), lines.subList(1, lines.size()));
        return lines.stream().map(line -> cut(line, starts)).toList();
    }

    /**
     * Returns the positions at which columns begin. A column follows a position that is blank in every line. It needs a
     * heading, and a word that continues a heading needs values of its own.
     */
    private static List<Integer> columnStarts(final String header, final List<String> rows) {
        final BitSet inRows = new BitSet();
        rows.forEach(row -> mark(row, inRows));
        final BitSet inHeader = new BitSet();
        mark(header, inHeader);
        final BitSet filled = (BitSet) inRows.clone();
        filled.or(inHeader);
        final List<Integer> starts = new ArrayList<>();
        boolean hasValues = false;
        int start = filled.nextSetBit(0);
        while (start >= 0) {
            final int end = filled.nextClearBit(start);
            final boolean hasOwnValues = !inRows.get(start, end).isEmpty();
            final boolean continuesHeading = start >= 2 && inHeader.get(start) && inHeader.get(start - 2);
            if (!inHeader.get(start, end).isEmpty() && (!continuesHeading || (hasValues && hasOwnValues))) {
                starts.add(starts.isEmpty() ? 0 : start);
                hasValues = false;
            }
            hasValues |= hasOwnValues;
            start = filled.nextSetBit(end);
        }
        return starts;
    }

    private static void mark(final String line, final BitSet filled) {
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) != ' ') {
                filled.set(i);
            }
        }
    }

    private static List<String> cut(final String line, final List<Integer> starts) {
        final List<String> cells = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            final int end = i + 1 < starts.size() ? Math.min(starts.get(i + 1), line.length()) : line.length();
            cells.add(line.substring(Math.min(starts.get(i), end), end).strip());
        }
        return cells;
    }
}
