package io.stowage.planner.inventory;

import io.stowage.common.text.Quantity;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the numbers in the cells of one table. An ambiguous value is resolved from the table's other cells or from an
 * option, and otherwise rejected.
 */
final class CsvFigures {
    private static final String FRACTION = "fraction";
    private static final long MILLION = 1_000_000;
    private static final double HALF_PERCENT = 0.005;
    private static final Pattern FIGURE =
            Pattern.compile("([-+]?[\\d.,']{0,40}\\d(?:[eE]\\+?\\d{1,2})?)([\\p{L}%]{0,12})");
    private static final Pattern DECIMALS_OR_THOUSANDS = Pattern.compile("[1-9]\\d{0,2}([.,])\\d{3}");
    private static final Pattern DECIMALS = Pattern.compile("\\d+([.,])(?:\\d{1,2}|\\d{4,})");

    /** Matches a size that may be repeated in another unit, as in {@code 500 GB / 466 GiB} or {@code 1 TB (932 GiB)}. */
    private static final Pattern TWO_UNITS =
            Pattern.compile("(?i)([\\d.,]++\\h*+[kmgtp]b)\\h*+[/(=]\\h*+([\\d.,]++\\h*+[kmgtp]ib)\\)?");

    private static final double ROUNDING_OF_TWO_DIGITS = 0.02;

    private static final Pattern PLAIN_SIZE = Pattern.compile("(?i)\\d[\\d.,'\\h]*+(?:[kmgtp]i?[bo]?)?");

    /** Matches a size followed by a description, as in {@code 4TB NVMe SSD}. */
    private static final Pattern DESCRIBED = Pattern.compile("(?i)([\\d.,'\\h]++[kmgtp]i?[bo])([\\h,(].*)");

    /** Matches what makes a description significant: another size, a number of disks, or a word about their use. */
    private static final Pattern QUALIFIER = Pattern.compile("(?i)[+*%\u00D7]|\\d\\h*([kmgtp]i?[bo]|[gtx])\\b"
            + "|(?<![\\w.])(x?\\d{1,2}(pcs|disks|drives)?(?!\\w|\\.\\d)|x\\h+\\d|\\d+x)"
            + "|\\b(raid|mirror|fail|fault|avail|(each|per|pair|dual|two|three|four|disks|drives|total|free|used"
            + "|usable|spare|dead|down|out|broken|offline|missing|removed|planned)\\b)");

    /** Matches a number of identical disks and their size, as in {@code 12x 8TB}. */
    private static final Pattern GROUP = Pattern.compile("([1-9]\\d{0,3})\\h*+[xX*\u00D7]\\h*+(\\d.*)");

    /** Matches what people put around a figure without changing it: a sign for "about", or an emoji. */
    private static final Pattern DECORATION =
            Pattern.compile("(?i)^(?:[~\u2248]|about |approx\\.? |ca\\.? )|[\\p{So}\\uFE0F]");

    /** Figures in one cell may differ by this share of the size, because df omits reserved blocks from its percentage. */
    private static final double MAX_DISAGREEMENT = 0.1;

    /** A disk that a size cell names. */
    record Device(String name, long bytes) {}

    /**
     * A cell, parsed once for all rows that have its text.
     *
     * @param figureText its one figure, or more text if it has no known form.
     * @param number the figure without its unit, or empty if it is no figure.
     * @param digits the digits of the figure.
     */
    private record Cell(String undecorated, String figureText, String number, String unit, String digits) {}

    private final Map<CsvColumn, Map<String, Cell>> cells = new EnumMap<>(CsvColumn.class);
    private final Map<String, String> units = new HashMap<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private final InventoryFile file;
    private final CsvHeader header;
    private final List<CsvRow> rows;
    private final Hints hints;
    private final InventoryBuilder builder;
    private final Set<String> decimalMarks;
    private final Set<CsvColumn> percentages = EnumSet.noneOf(CsvColumn.class);

    CsvFigures(
            final InventoryFile file,
            final CsvHeader header,
            final List<CsvRow> rows,
            final Hints hints,
            final InventoryBuilder builder) {
        this.file = file;
        this.header = header;
        this.rows = rows;
        this.hints = hints;
        this.builder = builder;
        decimalMarks = hints.decimal() != null
                ? Set.of(hints.decimal() == Hints.DecimalMark.COMMA ? "," : ".")
                : Stream.of(header.size(), CsvColumn.USED, CsvColumn.FREE)
                        .flatMap(this::numbers)
                        .map(DECIMALS::matcher)
                        .filter(Matcher::matches)
                        .map(decimals -> decimals.group(1))
                        .collect(Collectors.toSet());
    }

    private Stream<String> numbers(final CsvColumn column) {
        return rows.stream().map(row -> cell(row, column).number()).filter(number -> !number.isEmpty());
    }

    private Cell cell(final CsvRow row, final CsvColumn column) {
        return cells.computeIfAbsent(column, _ -> new HashMap<>())
                .computeIfAbsent(header.cell(row, column), written -> parse(written, column));
    }

    private Cell parse(final String written, final CsvColumn column) {
        final String plain = DECORATION.matcher(written).replaceAll("").strip();
        final String text = column == header.size()
                ? sizeFigure(withoutCount(plain))
                : UsageCell.parse(plain, column).amount();
        final Matcher figure = FIGURE.matcher(InventoryBuilder.key(text).replace('\u2019', '\''));
        final boolean isFigure = figure.matches();
        return new Cell(
                plain,
                text,
                isFigure ? figure.group(1) : "",
                isFigure ? figure.group(2) : "",
                text.replaceAll("\\D", ""));
    }

    private String undecorated(final CsvRow row, final CsvColumn column) {
        return cell(row, column).undecorated();
    }

    private String figureText(final CsvRow row, final CsvColumn column) {
        return cell(row, column).figureText();
    }

    private static String sizeFigure(final String size) {
        final Matcher twoUnits = TWO_UNITS.matcher(size);
        if (twoUnits.matches() && areEqual(twoUnits.group(1), twoUnits.group(2))) {
            return twoUnits.group(1);
        }
        final Matcher described = DESCRIBED.matcher(size);
        return described.matches() && !isSignificant(described.group(2)) ? described.group(1) : size;
    }

    private static boolean areEqual(final String decimalSize, final String binarySize) {
        try {
            final double bytes = (double) Quantity.SIZE.read(decimalSize);
            return Math.abs(Quantity.SIZE.read(binarySize) - bytes) <= bytes * ROUNDING_OF_TWO_DIGITS;
        } catch (final IllegalArgumentException notASize) {
            return false;
        }
    }

    private static boolean isSignificant(final String description) {
        return QUALIFIER.matcher(description).find()
                || DeviceList.DEVICE.matcher(description).results().count() > 1;
    }

    /** Returns a size cell without a leading number of disks. */
    private String withoutCount(final String cell) {
        return !header.has(CsvColumn.DISKS) && isGroup(cell)
                ? GROUP.matcher(cell).replaceFirst("$2")
                : cell;
    }

    static boolean isGroup(final String cell) {
        return GROUP.matcher(cell).matches();
    }

    /** Returns whether a row's size cell also gives its number of disks, which no other column may then do. */
    boolean isGroup(final CsvRow row) {
        return !header.has(CsvColumn.DISKS) && isGroup(undecorated(row, header.size()));
    }

    /** Returns the disks of a size cell such as {@code sdb, sdc 3 TB}, or an empty list if the cell names none. */
    List<Device> devices(final CsvRow row) {
        if (header.has(CsvColumn.DISKS)) {
            return List.of();
        }
        final List<Device> devices = new ArrayList<>();
        for (final DeviceList list : DeviceList.parse(undecorated(row, header.size()))) {
            final CsvRow alone = header.withSize(row, list.size());
            if (isGroup(alone)
                    || !PLAIN_SIZE.matcher(figureText(alone, header.size())).matches()) {
                throw fault(
                        row, header.size(), "is ambiguous; write each disk with its size, like 'sdb 3 TB, sdc 3 TB'");
            }
            final int count = list.names().size();
            final long bytes = size(alone) / (header.size() == CsvColumn.TOTAL_SIZE ? count : 1);
            if (count > 1
                    && header.size() != CsvColumn.TOTAL_SIZE
                    && !header.cell(row, header.size()).contains("each")) {
                builder.warn(
                        "The size after several disks is read as the size of each",
                        "'" + header.cell(row, header.size()) + "' as " + count + " disks of "
                                + figureText(alone, header.size()));
            }
            list.names().forEach(name -> devices.add(new Device(name, bytes)));
        }
        if (devices.stream()
                        .map(device -> device.name.replace("/dev/", ""))
                        .distinct()
                        .count()
                < devices.size()) {
            throw fault(row, header.size(), "names a disk twice");
        }
        return List.copyOf(devices);
    }

    /** Returns the number of disks that a row describes, or 1 if it gives none. */
    int diskCount(final CsvRow row) {
        if (isGroup(row)) {
            return Integer.parseInt(
                    GROUP.matcher(undecorated(row, header.size())).replaceFirst("$1"));
        }
        if (!header.has(CsvColumn.DISKS)) {
            return 1;
        }
        final List<String> names = List.of(header.cell(row, CsvColumn.DISKS).split("[,;+\\h]+", -1));
        if (names.stream().allMatch(DeviceList.DEVICE.asMatchPredicate())) {
            return (int) names.stream()
                    .map(name -> name.replace("/dev/", ""))
                    .distinct()
                    .count();
        }
        final String count =
                InventoryBuilder.key(header.cell(row, CsvColumn.DISKS)).replaceFirst("[.,]0{1,2}$", "");
        if (!count.matches("\\d{1,6}")) {
            throw fault(row, CsvColumn.DISKS, "is not a number of disks");
        }
        return Integer.parseInt(count);
    }

    /** Returns the size in a row's size cell, or the sum if it has several. */
    long size(final CsvRow row) {
        final List<Device> devices = devices(row);
        if (!devices.isEmpty()) {
            return (long) devices.stream().mapToDouble(Device::bytes).sum();
        }
        if (!header.has(header.size())) {
            return Math.min(Inventory.MAX_BYTES, amount(row, CsvColumn.USED, 0))
                    + Math.min(Inventory.MAX_BYTES, amount(row, CsvColumn.FREE, 0));
        }
        if (!withoutCount(undecorated(row, header.size())).equals(figureText(row, header.size()))) {
            builder.note("The words after these sizes are ignored", "'" + header.cell(row, header.size()) + "'");
        }
        return read(row, header.size(), hints.unit(), "--unit TB or --unit TiB", 0);
    }

    /**
     * Returns the used or free bytes of all disks in a row, and rejects a value that exceeds their total
     * {@code capacityBytes} by more than its rounding. No rounding puts a share above 100 %.
     */
    long boundedAmount(final CsvRow row, final CsvColumn column, final long capacityBytes) {
        final long bytes = amount(row, column, capacityBytes);
        if (bytes > capacityBytes
                && (isShare(row, column) || bytes - usageErrorBytes(row, column, capacityBytes) > capacityBytes)) {
            throw fault(
                    row,
                    column,
                    "is more than the " + Text.bytes(capacityBytes) + " of the row's disks; correct it, or its unit");
        }
        final UsageCell cell = UsageCell.parse(undecorated(row, column), column);
        if (differs(cell.share(), Quantity.SHARE, (double) bytes / Math.max(1, capacityBytes) * MILLION, MILLION)
                || differs(cell.total(), Quantity.SIZE, (double) capacityBytes, capacityBytes)) {
            builder.warn(
                    "These figures do not match the size of their disks, and only the amount is read",
                    "'" + header.cell(row, column) + "'");
        }
        return Math.min(bytes, capacityBytes);
    }

    /** Returns whether a second figure in a cell contradicts the first. One that cannot be parsed is not checked. */
    private static boolean differs(final String text, final Quantity kind, final double expected, final long whole) {
        try {
            return !text.isEmpty() && Math.abs(kind.read(text) - expected) > MAX_DISAGREEMENT * whole;
        } catch (final IllegalArgumentException ambiguous) {
            return false;
        }
    }

    /**
     * Returns the used or free bytes of all disks in a row, with no upper limit. A percentage refers to
     * {@code capacityBytes}.
     */
    long amount(final CsvRow row, final CsvColumn column, final long capacityBytes) {
        return read(row, column, hints.usedUnit(), "--used-unit %, fraction, TB or TiB", capacityBytes);
    }

    /** Returns a cell's relative rounding error: half a unit of its last digit, divided by its value. */
    double roundingError(final CsvRow row, final CsvColumn column) {
        final String digits = cell(row, column).digits();
        return digits.isEmpty() ? 0 : 0.5 / Math.max(1, Double.parseDouble(digits));
    }

    /**
     * Returns how far rounding may have changed the used bytes that are read from a column of used or free space. A size
     * with one digit is taken to be accurate to two, as people and programs omit a zero decimal.
     */
    double usageErrorBytes(final CsvRow row, final CsvColumn column, final long capacityBytes) {
        final double capacityError =
                header.has(header.size()) && !cell(row, header.size()).number().isEmpty()
                        ? sizeError(row, header.size())
                        : 0;
        final long bytes = amount(row, column, capacityBytes);
        if (isShare(row, column)) {
            final double usedBytes = (double) (column == CsvColumn.USED ? bytes : capacityBytes - bytes);
            // A fraction such as 0.5 stands for 50 %.
            return Math.min(
                            capacityBytes * HALF_PERCENT,
                            bytes == 0 ? Double.MAX_VALUE : bytes * roundingError(row, column))
                    + usedBytes * capacityError;
        }
        return bytes * sizeError(row, column) + (column == CsvColumn.FREE ? capacityBytes * capacityError : 0);
    }

    private boolean isShare(final CsvRow row, final CsvColumn column) {
        final String unit = unit(row, column, hints.usedUnit());
        return unit.equals("%") || unit.equals(FRACTION);
    }

    private double sizeError(final CsvRow row, final CsvColumn column) {
        return roundingError(row, column) / (cell(row, column).digits().length() == 1 ? 10 : 1);
    }

    /** Returns the unit of a cell, an option or the heading, in this order; empty if none has one. */
    private String unit(final CsvRow row, final CsvColumn column, final @Nullable String unitOption) {
        final String cellUnit = cell(row, column).unit();
        return units.computeIfAbsent(
                !cellUnit.isEmpty()
                        ? cellUnit
                        : unitOption != null ? unitOption : CsvColumn.unit(header.heading(column)),
                // French units use "o" (octets) for bytes.
                written -> InventoryBuilder.key(written).replaceFirst("^([kmgtp]i?)o$", "$1b"));
    }

    private long read(
            final CsvRow row,
            final CsvColumn column,
            final @Nullable String unitOption,
            final String option,
            final long whole) {
        final Cell cell = cell(row, column);
        if (cell.number().isEmpty()) {
            throw fault(
                    row,
                    column,
                    column == header.size()
                            ? "is not " + Quantity.SIZE.form()
                            : "is not a size or a percentage; write it like 1.5 TiB or 61%" + orIgnore(column));
        }
        final String cellUnit = cell.unit();
        final String unit = unit(row, column, unitOption);
        final String number = number(row, column, cell.number());
        if (unit.isEmpty() && number.matches("[0.,]+")) {
            return 0;
        }
        if (unit.isEmpty()) {
            throw fault(row, column, "has no unit; specify it with " + option);
        }
        try {
            if (column == header.size() || !(unit.equals("%") || unit.equals(FRACTION))) {
                return sizes.computeIfAbsent(number + unit, size -> {
                    noteUnit(unit);
                    return Quantity.SIZE.read(size);
                });
            }
            if (cellUnit.isEmpty() && unitOption == null) {
                requirePercentages(row, column);
            }
            final long ppm = Quantity.SHARE.read(number + '%') * (unit.equals(FRACTION) ? 100 : 1);
            return BigInteger.valueOf(whole)
                    .multiply(BigInteger.valueOf(ppm))
                    .divide(BigInteger.valueOf(MILLION))
                    .min(BigInteger.valueOf(Long.MAX_VALUE))
                    .longValue();
        } catch (final IllegalArgumentException wrong) {
            throw fault(
                    row,
                    column,
                    "cannot be used" + (cellUnit.isEmpty() ? " with the unit " + unit : "") + ": " + wrong.getMessage()
                            + orIgnore(column));
        }
    }

    private String orIgnore(final CsvColumn column) {
        return column == header.size() ? "" : ", or ignore the column with --column " + column.optionName() + "=none";
    }

    /**
     * Rejects a percentage column whose values are all between 0 and 1 and not all 0, because a spreadsheet may save 61
     * % as 0.61.
     */
    private void requirePercentages(final CsvRow row, final CsvColumn column) {
        if (percentages.add(column)
                && numbers(column).allMatch(number -> number.matches("0?[.,]\\d+|[01]([.,]0+)?"))
                && numbers(column).anyMatch(number -> !number.matches("[0.,]+"))) {
            throw fault(row, column, "may be a percentage or a fraction; use --used-unit % or --used-unit fraction");
        }
    }

    private void noteUnit(final String unit) {
        if (unit.matches("[kmgtp]b?")) {
            final int power = "kmgtp".indexOf(unit.charAt(0)) + 1;
            builder.note(unit.toUpperCase(Locale.ROOT) + " is taken as "
                    + (unit.length() == 1 ? "2^" + 10 * power : "10^" + 3 * power) + " bytes");
        }
    }

    /**
     * Rewrites an ambiguous number such as {@code 1,920} according to the table's decimal mark, and throws if that mark
     * is unknown. Returns any other number unchanged.
     */
    private String number(final CsvRow row, final CsvColumn column, final String written) {
        final Matcher ambiguous = DECIMALS_OR_THOUSANDS.matcher(written);
        if (!ambiguous.matches()) {
            return written;
        }
        final String mark = ambiguous.group(1);
        if (decimalMarks.size() != 1) {
            throw fault(
                    row, column, "may have a decimal or a thousands separator; use --decimal point or --decimal comma");
        }
        return written.replace(mark, decimalMarks.contains(mark) ? "." : "");
    }

    ToolException fault(final CsvRow row, final CsvColumn column, final String what) {
        return file.fault(
                row.line(), "'" + header.cell(row, column) + "' under '" + header.heading(column) + "' " + what);
    }
}
