package io.stowage.planner.inventory;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The text of {@code ceph osd df tree}, {@code ceph osd df} or {@code ceph osd tree}, converted to the entries of their JSON form. */
final class CephTable {
    private static final Pattern HEADINGS = Pattern.compile("(?i)[\\s#`]*+ID\\s++(CLASS\\s++)?WEIGHT\\s.*");
    private static final Pattern ROW = Pattern.compile("\\s*+-?\\d{1,9}\\s++(\\S++\\s++)?\\d[\\d.e-]*+(\\s.*)?");
    private static final Pattern OSD_ROW = Pattern.compile("\\s*+(\\d{1,9})\\s.*\\sosd\\.\\1(\\s.*)?");

    /** Matches text that identifies a line as a damaged table row, rather than the output of another command. */
    private static final Pattern ROW_SIGN = Pattern.compile("^\\s*+-|\\d\\.\\d{5}|osd\\.");

    private static final Pattern PROMPT = Pattern.compile("\\s*+(\\S++ ){0,3}\\S*[$#]( .*)?");

    /**
     * The minimum extra indentation, in columns, that marks a row as a child. Ceph indents by four or more, and
     * left-aligned IDs shift a row by up to two.
     */
    private static final int MIN_INDENT = 3;

    private final List<String> headings;
    private final List<CephRow> rows = new ArrayList<>();
    private List<Range> totals = List.of();

    private CephTable(final String line) {
        headings = List.of(line.toUpperCase(Locale.ROOT)
                .replaceAll("[#`]", "")
                .replaceAll("RAW[\\s_]+USED?|\\bUSED\\b", "USE")
                .replace("UP/DOWN", "STATUS")
                .replaceAll("PRI-AFF|PRIMARY-AFFINITY", "AFFINITY")
                .strip()
                .split("\\s+", -1));
    }

    static boolean isIn(final InventoryFile file) {
        return file.lines()
                .anyMatch(line -> HEADINGS.matcher(line.text()).matches()
                        || (OSD_ROW.matcher(line.text()).matches()
                                && ROW.matcher(line.text()).matches()));
    }

    /** Returns the entries of all tables in a file, and warns if a table's totals do not add up. */
    static List<ObjectNode> read(final InventoryFile file, final InventoryBuilder builder) {
        final List<CephTable> tables = new ArrayList<>();
        CephTable open = null;
        for (final InventoryFile.Line line : file.eachLine()) {
            final String text = line.text().replace("`", "");
            if (HEADINGS.matcher(text).matches()) {
                open = new CephTable(text);
                tables.add(open);
            } else if (PROMPT.matcher(text).matches()) {
                open = null;
            } else if (open != null && text.strip().startsWith("TOTAL")) {
                open.totals = CephRow.sizes(text);
                open = null;
            } else if (ROW.matcher(text).matches()) {
                add(open, file, line.number(), text);
            }
        }
        final List<ObjectNode> items = new ArrayList<>();
        for (final CephTable table : tables) {
            table.checkTotals(file, builder);
            items.addAll(table.items(builder));
        }
        return items;
    }

    private static void add(
            final @Nullable CephTable table, final InventoryFile file, final int number, final String text) {
        if (table == null) {
            if (OSD_ROW.matcher(text).matches()) {
                throw file.fault(
                        number, "this row of Ceph has no headings above it; include the line that starts with ID");
            }
            return;
        }
        final CephRow row = CephRow.of(table.headings, text);
        if (row == null && !ROW_SIGN.matcher(text).find()) {
            return;
        }
        if (row == null) {
            throw file.fault(
                    number,
                    "the row does not match Ceph's headings, perhaps because lines were cut off or wrapped; write the output of '"
                            + CephReader.COMMAND + "' to a file with >");
        }
        table.rows.add(row);
        file.checkEntryLimit(table.rows.size());
    }

    private void checkTotals(final InventoryFile file, final InventoryBuilder builder) {
        if (!headings.contains("SIZE")) {
            return;
        }
        builder.note("Ceph's text has rounded sizes, which are refined with WEIGHT and %USE; -f json is exact");
        if (totals.size() < 2) {
            builder.warn(file.name() + " has no TOTAL line, so OSDs may be missing at its end");
            return;
        }
        // Some versions list an OSD twice, and not all count those that are out.
        final List<CephRow> osds = List.copyOf(rows.stream()
                .filter(row -> row.id() >= 0)
                .collect(Collectors.toMap(CephRow::id, row -> row, (first, again) -> first))
                .values());
        for (int i = 0; i < 2; i++) {
            final String heading = CephRow.SIZES.get(i);
            builder.checkTotal(
                    file,
                    i == 0 ? "total size" : "total usage",
                    totals.get(i),
                    osds.stream()
                            .map(osd -> osd.number("REWEIGHT") > 0
                                    ? osd.size(heading)
                                    : new Range(0, osd.size(heading).high()))
                            .reduce(Range.ZERO, Range::plus));
        }
    }

    /** A bucket whose children are being read. */
    private static final class Bucket {
        private final CephRow row;
        private final ObjectNode item;
        private double childWeight;
        private int childCount;

        Bucket(final CephRow row, final ObjectNode item) {
            this.row = row;
            this.item = item;
        }

        /**
         * Returns whether the children read so far weigh less than the bucket. The tolerance allows for old versions,
         * which print only four digits of a weight.
         */
        boolean lacksChildren() {
            return childWeight < row.number("WEIGHT") * 0.999 - 0.0001 * (childCount + 1);
        }
    }

    private List<ObjectNode> items(final InventoryBuilder builder) {
        final boolean isAligned = IntStream.range(1, rows.size())
                .filter(i -> rows.get(i).id() >= 0 && rows.get(i - 1).id() < 0)
                .allMatch(i -> rows.get(i).indent() >= rows.get(i - 1).indent() + MIN_INDENT);
        final List<ObjectNode> items = new ArrayList<>();
        final List<Bucket> buckets = new ArrayList<>();
        final Deque<Bucket> path = new ArrayDeque<>();
        for (final CephRow row : rows) {
            while (!path.isEmpty()
                    && (isAligned ? row.indent() < path.getLast().row.indent() + MIN_INDENT : ends(path, row))) {
                path.removeLast();
            }
            final Bucket parent = path.peekLast();
            if (parent != null) {
                parent.item.withArrayProperty("children").add(row.id());
                parent.childWeight += row.number("WEIGHT");
                parent.childCount++;
            }
            items.add(row.json());
            if (row.id() < 0) {
                buckets.add(new Bucket(row, items.getLast()));
                path.addLast(buckets.getLast());
                CephReader.requireDepth(path.size(), row.text(CephRow.NAME));
            }
        }
        buckets.stream()
                .filter(Bucket::lacksChildren)
                .forEach(bucket -> builder.warn(
                        "These buckets weigh more than the rows below them add up to, so rows may be missing",
                        bucket.row.text(CephRow.NAME)));
        return items;
    }

    /**
     * Returns whether the innermost CRUSH bucket in {@code path} ends before the row {@code next}, in a table that has
     * lost its indentation. It ends at a root, at a bucket of its own or an ancestor's type, or at any bucket with a
     * weight once its children add up to its own weight.
     */
    private static boolean ends(final Deque<Bucket> path, final CephRow next) {
        final String type = next.text(CephRow.TYPE);
        final Bucket last = path.getLast();
        return next.id() < 0
                && (type.equals("root")
                        || path.stream()
                                .anyMatch(above -> above.row.text(CephRow.TYPE).equals(type))
                        || (last.childCount > 0 && !last.lacksChildren() && next.number("WEIGHT") > 0));
    }
}
