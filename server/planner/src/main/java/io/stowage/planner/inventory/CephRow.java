package io.stowage.planner.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A row of one of Ceph's text tables. It is parsed word by word, because pasting often destroys the alignment.
 *
 * @param cells the cell texts, keyed by column heading.
 * @param indent the distance from the end of the ID to the type or name; -1 if the row has lost its alignment.
 */
record CephRow(int id, Map<String, String> cells, int indent) {
    static final String TYPE = "TYPE";
    static final String NAME = "NAME";

    /** Fields that only the entries of a text table have: the bounds of the data, in KiB. */
    static final String LEAST_DATA = "kb_data_least";

    static final String MOST_DATA = "kb_data_most";

    static final List<String> SIZES = List.of("SIZE", "USE", "DATA", "OMAP", "META", "AVAIL");

    private static final double KIB = 1L << 10;
    private static final double TIB = 1L << 40;

    /** Ceph sets the weight of a new OSD to its size in TiB, with four decimals. */
    private static final double WEIGHT_ERROR = TIB / 10_000;

    /** %USE has two decimals. */
    private static final double PERCENT_ERROR = 0.005;

    private static final String NUMBER = "\\d{1,18}(?:\\.\\d{1,9})?(?:e-\\d{1,2})?";
    private static final Pattern ID = Pattern.compile("-?\\d{1,9}");
    private static final Pattern DECIMAL = Pattern.compile(NUMBER);
    private static final Pattern WORD = Pattern.compile("[\\d.]++[ \\t]++(?:[kKMGTPE]i?)?B(?!\\S)|\\S++");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18}(?:\\.(\\d{1,9}))?)\\s*([kKMGTPE]?)(i?B)?");
    private static final Pattern FIGURE = Pattern.compile(NUMBER + "|-|-?(?i:nan|inf)");
    private static final Pattern STATUS = Pattern.compile("(?i)up|down|destroyed|DNE");

    /** Parses a line, or returns null if its cells do not match the headings. */
    static @Nullable CephRow of(final List<String> headings, final String line) {
        final List<String> words = new ArrayList<>();
        final List<Integer> starts = new ArrayList<>();
        for (final Matcher word = WORD.matcher(line); word.find(); ) {
            words.add(word.group());
            starts.add(word.start());
        }
        // A number before a unit is a size, and not an ID.
        if (!ID.matcher(words.getFirst()).matches()) {
            return null;
        }
        final int id = Integer.parseInt(words.getFirst());
        final Map<String, String> cells = new HashMap<>();
        int indent = -1;
        int next = 1;
        for (final String heading : headings.subList(1, headings.size())) {
            final String word = next < words.size() ? words.get(next) : "";
            if (isBlank(heading, word, id, cells)) {
                continue;
            }
            if (!fits(heading, word, id)) {
                return null;
            }
            if (heading.equals(id < 0 ? TYPE : NAME)) {
                final int start = starts.get(next);
                final boolean isAligned = line.indexOf('\t') < 0 && (id < 0 || line.startsWith("  ", start - 2));
                indent =
                        isAligned ? start - starts.getFirst() - words.getFirst().length() : -1;
            }
            cells.put(heading, word);
            next++;
        }
        return id < 0 && !cells.containsKey(NAME) ? null : new CephRow(id, cells, indent);
    }

    private static boolean isBlank(
            final String heading, final String word, final int id, final Map<String, String> before) {
        if (id < 0 && before.containsKey(NAME)) {
            return true;
        }
        return switch (heading) {
            case "CLASS" -> DECIMAL.matcher(word).matches();
            case TYPE -> id >= 0;
            case "STATUS" -> id < 0;
            case "AFFINITY" -> true;
            case "REWEIGHT" -> "DNE".equals(before.get("STATUS"));
            default -> false;
        };
    }

    private static boolean fits(final String heading, final String word, final int id) {
        return switch (heading) {
            case "WEIGHT" -> DECIMAL.matcher(word).matches();
            case "REWEIGHT", "%USE", "VAR", "PGS" -> FIGURE.matcher(word).matches();
            case "STATUS" -> STATUS.matcher(word).matches();
            case NAME -> id < 0 ? !word.isEmpty() : word.startsWith("osd.");
            default -> SIZES.contains(heading) ? SIZE.matcher(word).matches() : !word.isEmpty();
        };
    }

    /** Parses the sizes on a {@code TOTAL} line, which has no other cells before them. */
    static List<Range> sizes(final String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> SIZE.matcher(word.group()))
                .filter(Matcher::matches)
                .map(CephRow::range)
                .toList();
    }

    /**
     * Returns the range of byte counts that a rounded size may represent. All units are binary. Ceph versions that
     * print {@code 1862G} round down.
     */
    private static Range range(final Matcher size) {
        final double unit = size.group(3).isEmpty()
                ? 1
                : Math.pow(KIB, "KMGTPE".indexOf(size.group(3).toUpperCase(Locale.ROOT)) + 1);
        final double value = Double.parseDouble(size.group(1)) * unit;
        final double step = value == 0
                ? 0
                : unit / Math.pow(10, size.group(2) == null ? 0 : size.group(2).length());
        if (size.group(2) != null) {
            return Range.around(value, step / 2);
        }
        if (size.group(4) == null) {
            return new Range(value, value + step);
        }
        // Ceph prints a single digit only if the decimals are zero.
        return Range.around(value, size.group(1).length() == 1 ? step / 20 : step / 2);
    }

    /** Returns the byte range of a size column, or zero if the table has no such column. */
    Range size(final String heading) {
        final Matcher size = SIZE.matcher(text(heading));
        return size.matches() ? range(size) : Range.ZERO;
    }

    String text(final String heading) {
        return cells.getOrDefault(heading, "");
    }

    /** Returns a cell's numeric value, or -1 if it is not a number. */
    double number(final String heading) {
        return DECIMAL.matcher(text(heading)).matches() ? Double.parseDouble(text(heading)) : -1;
    }

    /** Returns the equivalent entry of Ceph's {@code -f json} output, without its children. */
    ObjectNode json() {
        final ObjectNode item = JsonNodeFactory.instance.objectNode().put("id", id);
        if (id < 0) {
            return item.put("name", text(NAME)).put("type", text(TYPE));
        }
        item.put("name", "osd." + id).put("type", "osd").put("crush_weight", number("WEIGHT"));
        if (number("REWEIGHT") >= 0) {
            item.put("reweight", number("REWEIGHT"));
        }
        if (cells.containsKey("CLASS")) {
            item.put("device_class", text("CLASS"));
        }
        if (cells.containsKey("STATUS")) {
            item.put("status", text("STATUS").toLowerCase(Locale.ROOT));
        }
        if (cells.containsKey("SIZE")) {
            putSizes(item);
        }
        return item;
    }

    /**
     * Adds the OSD's sizes to its JSON entry. SIZE and USE may have only two significant digits, so they are refined
     * with the more precise WEIGHT and %USE where those are consistent with them.
     */
    private void putSizes(final ObjectNode item) {
        final double size = sizeBytes();
        final Range use = size("USE");
        final boolean isShareFiner = number("%USE") >= 0 && use.high() - use.low() > size / 10_000;
        final double used = isShareFiner ? use.clamp(size * number("%USE") / 100) : use.middle();
        item.put("kb", Math.round(size / KIB)).put("kb_used", Math.round(used / KIB));
        if (cells.containsKey("AVAIL")) {
            item.put(
                    "kb_avail",
                    Math.round(Math.clamp(size - used, 0, size("AVAIL").high()) / KIB));
        }
        if (cells.containsKey("META")) {
            final double omap = size("OMAP").middle();
            final double meta = size("META").middle();
            item.put("kb_used_data", Math.round(size("DATA").clamp(used - omap - meta) / KIB));
            item.put("kb_used_omap", Math.round(omap / KIB)).put("kb_used_meta", Math.round(meta / KIB));
        }
        final Range data = size("META").high() > 0 ? size("DATA").plus(size("OMAP")) : usedRange();
        item.put(LEAST_DATA, Math.floor(data.low() / KIB)).put(MOST_DATA, Math.ceil(data.high() / KIB));
    }

    /** Returns the usage that both USE and %USE allow. */
    private Range usedRange() {
        final Range use = size("USE");
        final Range percent = Range.around(number("%USE"), PERCENT_ERROR);
        final Range byShare = new Range(
                percent.low() / 100 * size("SIZE").low(),
                percent.high() / 100 * size("SIZE").high());
        return number("%USE") >= 0 && use.overlaps(byShare)
                ? new Range(use.clamp(byShare.low()), use.clamp(byShare.high()))
                : use;
    }

    private double sizeBytes() {
        final Range printed = size("SIZE");
        final Range parts = size("USE").plus(size("AVAIL"));
        final Range size = cells.containsKey("AVAIL") && printed.overlaps(parts)
                ? new Range(printed.clamp(parts.low()), printed.clamp(parts.high()))
                : printed;
        final double weight = number("WEIGHT") * TIB;
        final boolean isWeightFiner =
                size.overlaps(Range.around(weight, WEIGHT_ERROR)) && Math.abs(weight - printed.middle()) > WEIGHT_ERROR;
        return size.clamp(isWeightFiner ? weight : printed.middle());
    }
}
