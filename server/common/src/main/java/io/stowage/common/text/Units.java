package io.stowage.common.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The units of each {@link Quantity}, by all their common names in lower case. */
final class Units {
    private static final Map<String, Long> COUNTS = Map.of("", 1L);
    private static final Map<String, Long> SIZES = sizes();
    private static final Map<String, Long> TIMES = times();
    private static final Map<String, Long> SHARES =
            Map.of("ppm", 1L, "\u2030", 1_000L, "%", 10_000L, "percent", 10_000L);

    private Units() {}

    /** Returns a unit's size in the quantity's base unit, or null if the quantity has no such unit. */
    static @Nullable Long size(final Quantity quantity, final String name) {
        final Map<String, Long> units = switch (quantity) {
            case COUNT -> COUNTS;
            case SIZE -> SIZES;
            case SHARE -> SHARES;
            case TIME -> TIMES;
        };
        return units.get(name);
    }

    /** Returns the units that a user may have intended when omitting one. */
    static List<String> usual(final Quantity quantity) {
        return switch (quantity) {
            case COUNT -> List.of();
            case SIZE -> List.of("KiB", "MiB", "GiB", "TiB");
            case SHARE -> List.of("%");
            case TIME -> List.of("s", "min", "h", "d");
        };
    }

    private static Map<String, Long> sizes() {
        final Map<String, Long> sizes = new HashMap<>(Map.of("b", 1L, "byte", 1L, "bytes", 1L));
        final List<String> decimal = List.of("kilo", "mega", "giga", "tera", "peta", "exa");
        final List<String> binary = List.of("kibi", "mebi", "gibi", "tebi", "pebi", "exbi");
        long thousands = 1;
        for (int i = 0; i < decimal.size(); i++) {
            thousands *= 1_000;
            final long kibi = 1L << (10 * (i + 1));
            final String letter = decimal.get(i).substring(0, 1);
            sizes.put(letter + 'b', thousands);
            sizes.put(decimal.get(i) + "byte", thousands);
            sizes.put(decimal.get(i) + "bytes", thousands);
            for (final String name :
                    List.of(letter, letter + 'i', letter + "ib", binary.get(i) + "byte", binary.get(i) + "bytes")) {
                sizes.put(name, kibi);
            }
        }
        return sizes;
    }

    private static Map<String, Long> times() {
        final Map<String, Long> times = new HashMap<>();
        addTimes(times, 1, "ns", "nano", "nanos", "nanosecond", "nanoseconds");
        addTimes(times, 1_000, "us", "\u03BCs", "micro", "micros", "microsecond", "microseconds");
        addTimes(times, 1_000_000, "ms", "milli", "millis", "millisecond", "milliseconds");
        addTimes(times, 1_000_000_000, "s", "sec", "secs", "second", "seconds");
        addTimes(times, 60_000_000_000L, "m", "min", "mins", "minute", "minutes");
        addTimes(times, 3_600_000_000_000L, "h", "hr", "hrs", "hour", "hours");
        addTimes(times, 86_400_000_000_000L, "d", "day", "days");
        addTimes(times, 604_800_000_000_000L, "w", "week", "weeks");
        return times;
    }

    private static void addTimes(final Map<String, Long> times, final long nanos, final String... names) {
        for (final String name : names) {
            times.put(name, nanos);
        }
    }
}
