package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a manually maintained table with one row for each disk, or for each group of identical disks in a node. */
final class CsvReader implements SystemReader {
    /** The relative rounding error allowed between a disk's size and the sum of its used and free space. */
    private static final double ROUNDING = 0.01;

    private static final Pattern UNHEALTHY =
            Pattern.compile("(?i)\\b(fail|warn|bad|crit|degrad|unhealthy|error|caution|pred)");
    private static final String LEFT_OUT = "Left out, as sums or remarks";
    private static final Pattern NO_DISK =
            Pattern.compile("(?i)\\p{Pd}+|n/?a|none|no(?: disks?| drives?| storage)?|diskless|keine|aucun|ninguno");
    private static final Map<Disk.State, Pattern> STATES = Map.of(
            Disk.State.UP,
                    Pattern.compile(
                            "up|ok|in|online|active|healthy|live|inservice|ready|running|schedulable|normal|aktiv|upin|inup"),
            Disk.State.MAINTENANCE, Pattern.compile("maintenance|wartung"),
            Disk.State.DRAINING, Pattern.compile("draining|removing|decommissioning|upout|outup"),
            Disk.State.DOWN,
                    Pattern.compile(
                            "down|dead|failed|lost|offline|defekt|faulted|faulty|broken|missing|unavail(able)?|notready|ausgefallen|downin|indown"),
            Disk.State.OUT, Pattern.compile("out|spare|retired|removed|decommissioned|downout|outdown"));

    @Override
    public String system() {
        return "CSV";
    }

    @Override
    public boolean canRead(final InventoryFile file) {
        return file.json().isEmpty();
    }

    @Override
    public void read(final List<InventoryFile> files, final Hints hints, final InventoryBuilder builder) {
        for (final InventoryFile written : files) {
            final InventoryFile file = CsvHeader.delimited(written, hints);
            final CsvHeader header = CsvHeader.find(file, hints);
            file.lines()
                    .takeWhile(line -> line.number() < header.row().line())
                    .forEach(title -> builder.statedRedundancy().readTitle(title.text()));
            final List<CsvRow> all = CsvRow.split(file, header.separator(), 2 * Inventory.MAX_DISKS);
            if (all.size() == 2 * Inventory.MAX_DISKS) {
                throw file.fault(
                        "it has more rows than the " + Text.count(Inventory.MAX_DISKS) + " disks that a plan takes");
            }
            final List<CsvRow> rows = all.stream()
                    .filter(row -> row.line() > header.row().line() && hasFigures(file, header, row, builder))
                    .toList();
            final Set<CsvRow> totals = rows.stream()
                    .filter(row -> CsvSums.isLabelled(header, row))
                    .collect(Collectors.toCollection(HashSet::new));
            final List<CsvRow> others =
                    rows.stream().filter(row -> !totals.contains(row)).toList();
            header.note(others, builder);
            final CsvFigures figures = new CsvFigures(file, header, others, hints, builder);
            final CsvSums sums = new CsvSums(file, header, figures);
            totals.addAll(sums.unlabelled(others, builder));
            final Sheet sheet = new Sheet(header, figures, sums, builder);
            for (final CsvRow row : rows) {
                if (totals.contains(row)) {
                    builder.note(LEFT_OUT, "'" + filled(row).getFirst() + "'");
                    sums.addTotal(row);
                    sheet.skip(row);
                } else {
                    sheet.read(row);
                }
            }
            sums.check(builder);
        }
    }

    private static List<String> filled(final CsvRow row) {
        return row.cells().stream().filter(cell -> !CsvRow.isEmpty(cell)).toList();
    }

    /**
     * Returns whether a row holds disks or a total, as opposed to a repeated header, a comment or a footnote. Throws if
     * the row is malformed.
     */
    private static boolean hasFigures(
            final InventoryFile file, final CsvHeader header, final CsvRow row, final InventoryBuilder builder) {
        if (row.isUnclosed()) {
            throw file.fault(row.line(), "a quote is opened and never closed");
        }
        final List<String> filled = filled(row);
        if (filled.isEmpty() || row.cells().equals(header.row().cells())) {
            return false;
        }
        if (filled.size() == 1
                || filled.getFirst().startsWith("#")
                || (header.cell(row, CsvColumn.NODE).isEmpty()
                        && header.cell(row, header.size()).isEmpty())) {
            builder.note(LEFT_OUT, "'" + filled.getFirst() + "'");
            return false;
        }
        if (!CsvSums.isLabelled(header, row)
                && row.cells().stream().skip(header.row().cells().size()).anyMatch(cell -> !cell.isEmpty())) {
            throw file.fault(
                    row.line(),
                    "it has more cells than there are headings; put quotes around a cell that has a '"
                            + header.separator() + "' in it");
        }
        return true;
    }

    /** Converts the rows of one file to disks. */
    private static final class Sheet {
        private final CsvHeader header;
        private final CsvFigures figures;
        private final CsvSums sums;
        private final InventoryBuilder builder;
        private final Map<String, Integer> disksOfNode = new HashMap<>();
        private final Map<String, Integer> disksOfKind = new HashMap<>();
        private final Set<List<String>> seen = new HashSet<>();
        private final Map<String, Integer> firstRunOfKind = new HashMap<>();
        private String nodeAbove = "";

        /** The number of the current run of consecutive rows of one node. */
        private int run;

        Sheet(final CsvHeader header, final CsvFigures figures, final CsvSums sums, final InventoryBuilder builder) {
            this.sums = sums;
            this.header = header;
            this.figures = figures;
            this.builder = builder;
        }

        /**
         * Skips a total row, but remembers the node of an unlabelled one: in a pivot table, a subtotal names the node
         * of the rows below it.
         */
        void skip(final CsvRow total) {
            if (!CsvSums.isLabelled(header, total)) {
                nodeAbove = header.cell(total, CsvColumn.NODE);
                run++;
            }
        }

        void read(final CsvRow row) {
            final Place place = new Place(node(row), text(row, CsvColumn.RACK), text(row, CsvColumn.ZONE));
            final boolean isBlank =
                    Stream.of(header.size(), CsvColumn.DISKS, CsvColumn.DISK, CsvColumn.USED, CsvColumn.FREE)
                                    .allMatch(column -> text(row, column).isEmpty() || saysNoDisk(row, column))
                            && state(row) == Disk.State.UP;
            if (isBlank && !saysNoDisk(row, header.size()) && !saysNoDisk(row, CsvColumn.DISKS)) {
                builder.warn(InventoryBuilder.NO_SIZE, place.node());
                return;
            }
            final List<CsvFigures.Device> devices = figures.devices(row);
            final int count = isBlank ? 0 : devices.isEmpty() ? figures.diskCount(row) : devices.size();
            if (count == 0) {
                builder.note("Left out, for they have no disks", place.node());
                return;
            }
            final String name = text(row, CsvColumn.DISK);
            if (name.isEmpty() && devices.isEmpty() && !seen.add(row.cells())) {
                if (header.has(CsvColumn.DISKS)) {
                    builder.note("The same row twice, counted once", place.node());
                    return;
                }
                builder.note(
                        "Equal rows count as a disk each (a column 'disk' with names distinguishes them)",
                        place.node());
            }
            final Disk.State state = state(row);
            final boolean isSized = state == Disk.State.UP
                    || !text(row, header.has(header.size()) ? header.size() : CsvColumn.USED)
                            .isEmpty();
            final long size = isSized && devices.isEmpty() ? diskSize(row, count) : 0;
            final long capacity = !devices.isEmpty()
                    ? figures.size(row)
                    : size > Inventory.MAX_BYTES / count ? Long.MAX_VALUE : size * count;
            final long used = isSized ? used(row, capacity, count) : Disk.UNKNOWN;
            final long free = !isSized || text(row, CsvColumn.FREE).isEmpty() || (state == Disk.State.DOWN && used == 0)
                    ? Disk.UNKNOWN
                    : figures.amount(row, CsvColumn.FREE, capacity);
            final long usable = builder.usableBytes(place.node(), capacity, used, free, ROUNDING);
            sums.add(row, place, capacity, used);
            if (place.node().contains(",")) {
                builder.warn(
                        "Counted as one node, although the cell may name several (write a row for each)",
                        "'" + place.node() + "'");
            }
            final String deviceClass = text(row, CsvColumn.CLASS);
            if (state != Disk.State.DOWN
                    && UNHEALTHY.matcher(text(row, CsvColumn.HEALTH)).find()) {
                builder.warn(
                        "Counted as running despite their '" + header.heading(CsvColumn.HEALTH) + "' (try --lose)",
                        name.isEmpty() ? place.node() : name + " on " + place.node());
            }
            final String node = InventoryBuilder.key(place.node());
            final double errorBytes =
                    used == Disk.UNKNOWN ? 0 : figures.usageErrorBytes(row, usageColumn(row), capacity);
            for (final CsvFigures.Device device : devices) {
                final double share = (double) device.bytes() / Math.max(1, capacity);
                builder.add(
                        node + '/' + device.name(),
                        new Disk(
                                device.name(),
                                place,
                                deviceClass,
                                usable == capacity ? device.bytes() : Math.round(usable * share),
                                used == Disk.UNKNOWN ? used : Math.round(used * share),
                                state,
                                false,
                                0,
                                Disk.Margin.of(errorBytes * share)));
            }
            if (!devices.isEmpty()) {
                return;
            }
            // Unnamed disks are identified by their index among identical disks, so that a second file does not add
            // them again.
            final String kind = node + '/' + deviceClass + '/' + size + '/';
            final boolean isNamed = !name.isEmpty() && count == 1;
            final Integer firstRun = isNamed ? null : firstRunOfKind.putIfAbsent(kind + count + '/' + name, run);
            if (firstRun != null && (firstRun != run || count > 1)) {
                builder.warn(
                        "Listed again with the same size, and counted as more disks (remove any outdated rows)",
                        place.node());
            }
            for (int i = 0; i < count; i++) {
                builder.add(
                        isNamed ? node + '/' + name : kind + disksOfKind.merge(kind, 1, Integer::sum),
                        new Disk(
                                isNamed ? name : "disk " + disksOfNode.merge(node, 1, Integer::sum),
                                place,
                                deviceClass,
                                usable == capacity ? size : Math.ceilDiv(usable, count),
                                used == Disk.UNKNOWN ? used : used / count + (i < used % count ? 1 : 0),
                                state,
                                false,
                                0,
                                Disk.Margin.of(errorBytes / count)));
            }
        }

        /**
         * Returns a row's node name. An empty cell inherits the node above, because merged cells are saved that way. It
         * is an error if there is none above or the row names no disk, as it might then be a total.
         */
        private String node(final CsvRow row) {
            final String node = header.cell(row, CsvColumn.NODE);
            if (!node.isEmpty()) {
                run += node.equals(nodeAbove) ? 0 : 1;
                nodeAbove = node;
            } else if (nodeAbove.isEmpty() || text(row, CsvColumn.DISK).isEmpty()) {
                throw figures.fault(
                        row,
                        header.size(),
                        "belongs to no node; name the node, or write 'Total' there if the row is a sum");
            } else {
                builder.note("A disk without a node belongs to the node above it");
            }
            return nodeAbove;
        }

        private boolean saysNoDisk(final CsvRow row, final CsvColumn column) {
            return NO_DISK.matcher(header.cell(row, column)).matches();
        }

        private long diskSize(final CsvRow row, final int count) {
            final String heading = header.heading(header.size());
            if (figures.isGroup(row)) {
                return figures.size(row);
            }
            if (!header.has(header.size())) {
                return figures.size(row) / count;
            }
            if (header.size() == CsvColumn.SIZE && count > 1) {
                throw figures.fault(
                        row,
                        CsvColumn.SIZE,
                        "may be of each disk or of all " + count + "; use --column 'disk-size=" + heading
                                + "' or --column 'total-size=" + heading + "'");
            }
            return figures.size(row) / (header.size() == CsvColumn.TOTAL_SIZE ? count : 1);
        }

        private CsvColumn usageColumn(final CsvRow row) {
            return text(row, CsvColumn.USED).isEmpty() ? CsvColumn.FREE : CsvColumn.USED;
        }

        private long used(final CsvRow row, final long capacityBytes, final int count) {
            final CsvColumn column = usageColumn(row);
            if (text(row, column).isEmpty()) {
                return Disk.UNKNOWN;
            }
            if (count > 1) {
                builder.note(
                        "'" + header.heading(column) + "' is taken for all disks of a row together, and spread evenly");
            }
            final long bytes = figures.boundedAmount(row, column, capacityBytes);
            return column == CsvColumn.USED ? bytes : capacityBytes - bytes;
        }

        private Disk.State state(final CsvRow row) {
            // Ceph's states are pairs, such as "up / in" or "down (out)", or the flags of 'ceph osd status'.
            final String cell = InventoryBuilder.key(text(row, CsvColumn.STATE));
            if (cell.isEmpty()) {
                return Disk.State.UP;
            }
            final List<String> flags = List.of(cell.split(",", -1));
            if (flags.contains("exists")) {
                return flags.contains("up")
                        ? Disk.State.UP
                        : flags.contains("autoout") ? Disk.State.OUT : Disk.State.DOWN;
            }
            // A symbol beside a word only decorates it. A symbol alone is refused, as it might mean anything.
            final String word = cell.replaceFirst("^[\\p{So}\\p{Mn}]++(?=\\w)|(?<=\\w)[\\p{So}\\p{Mn}]++$", "")
                    .replaceFirst("^(\\w+)[-/,;+&(](\\w+)\\)?$", "$1$2");
            return Stream.of(Disk.State.values())
                    .filter(state -> Objects.requireNonNull(STATES.get(state))
                            .matcher(word)
                            .matches())
                    .findFirst()
                    .orElseThrow(() -> figures.fault(
                            row,
                            CsvColumn.STATE,
                            "is not a state; write up, maintenance, draining, down or out,"
                                    + " or take all as up by --column state=none"));
        }

        private String text(final CsvRow row, final CsvColumn column) {
            final String cell = header.cell(row, column);
            return CsvRow.isEmpty(cell) ? "" : cell;
        }
    }
}
