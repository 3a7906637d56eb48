package io.stowage.tools.rebalance;

import io.stowage.common.status.Window;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time window in which rebalancing may run, parsed from the command line: hours, days and a time zone, in any
 * order.
 *
 * @param window the hours and days, without the UTC offset, which depends on the date.
 * @param zone the time zone, or null if none was given.
 */
record ParsedWindow(Window window, @Nullable ZoneId zone) {
    private static final String FORMS =
            "write it like 22:00-06:00, Sat,Sun, 'mon-fri 20:00-06:00 Europe/Berlin' or always";
    private static final String TIME = "(\\d{1,2})(?:[:.h]?(\\d\\d))?(am|pm|h)?";
    private static final Pattern HOURS = Pattern.compile(TIME + '-' + TIME);
    private static final Pattern OFFSET = Pattern.compile("(?:utc|gmt)?([+-])(\\d{1,2})(?::?(\\d\\d))?");
    private static final int ALL_DAYS = 0x7F;
    private static final int NOON = 12;

    /**
     * Parses a window.
     *
     * @throws IllegalArgumentException if the text is invalid; the message shows the syntax.
     */
    static ParsedWindow parse(final String text) {
        final String plain = text.strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\u2013\u2014\u2212]", "-")
                .replaceAll("\\s+(-|to|until)\\s+", "-")
                .replaceAll("\\s+(am|pm)\\b", "$1");
        if (plain.equals("always")) {
            return new ParsedWindow(Window.ALWAYS, null);
        }
        Matcher hours = null;
        ZoneId zone = null;
        int days = 0;
        for (final String word : plain.split("[\\s,]+", -1)) {
            final Matcher asHours = HOURS.matcher(word);
            if (asHours.matches()) {
                require(hours == null, "only one window with one time range is supported");
                hours = asHours;
            } else if (days(word) != 0) {
                days |= days(word);
            } else if (!word.isEmpty()) {
                require(
                        !word.equals("never") && !word.equals("off"),
                        "to stop balance, use 'stowage rebalance pause'; to have no window, write always");
                final Optional<ZoneId> named = zone(word);
                require(named.isPresent(), "'" + word + "' is not a time range, day or time zone; " + FORMS);
                require(zone == null, "specify only one time zone");
                zone = named.orElseThrow();
            }
        }
        require(hours != null || days != 0, "hours or days are missing; " + FORMS);
        final int start = hours == null ? 0 : minute(hours, 1);
        final int end = hours == null ? 0 : minute(hours, 4);
        return new ParsedWindow(new Window(start, end, days == ALL_DAYS ? 0 : days, 0), zone);
    }

    private static int minute(final Matcher hours, final int group) {
        final int hour = Integer.parseInt(hours.group(group));
        final int minute = hours.group(group + 1) == null ? 0 : Integer.parseInt(hours.group(group + 1));
        final boolean isTwelveHour = isTwelveHour(hours, group);
        require(isTwelveHour(hours, 1) == isTwelveHour(hours, 4), "write am or pm after both times, or after neither");
        final int ofDay = (isTwelveHour ? hour % NOON + (hours.group(group + 2).equals("pm") ? NOON : 0) : hour)
                        * Window.MINUTES_PER_HOUR
                + minute;
        require(
                minute < Window.MINUTES_PER_HOUR
                        && ofDay < Window.MINUTES_PER_DAY + (group == 1 ? 0 : 1)
                        && (!isTwelveHour || (hour > 0 && hour <= NOON)),
                "'" + hours.group() + "' contains an invalid time of day");
        return ofDay % Window.MINUTES_PER_DAY;
    }

    private static boolean isTwelveHour(final Matcher hours, final int group) {
        return hours.group(group + 2) != null && hours.group(group + 2).endsWith("m");
    }

    /**
     * Parses a day or a range of days into a bit set, or returns 0 if the word is neither. A range may wrap past
     * Sunday.
     */
    private static int days(final String word) {
        final String span = switch (word) {
            case "daily" -> "mon-sun";
            case "weekdays" -> "mon-fri";
            case "weekend", "weekends" -> "sat-sun";
            default -> word;
        };
        final int dash = span.indexOf('-');
        final DayOfWeek first = day(dash < 0 ? span : span.substring(0, dash));
        final DayOfWeek last = day(span.substring(dash + 1));
        if (first == null || last == null) {
            return 0;
        }
        int days = Window.bit(last);
        for (DayOfWeek day = first; day != last; day = day.plus(1)) {
            days |= Window.bit(day);
        }
        return days;
    }

    private static @Nullable DayOfWeek day(final String word) {
        return Stream.of(DayOfWeek.values())
                .filter(day -> word.length() >= 2 && (day.name() + 'S').startsWith(word.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElse(null);
    }

    private static Optional<ZoneId> zone(final String word) {
        final Matcher offset = OFFSET.matcher(word);
        if (!offset.matches()) {
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(word::equalsIgnoreCase)
                    .findFirst()
                    .map(ZoneId::of);
        }
        try {
            return Optional.of(ZoneId.of(offset.group(1)
                    + (offset.group(2).length() == 1 ? "0" : "")
                    + offset.group(2)
                    + (offset.group(3) == null ? "" : offset.group(3))));
        } catch (final DateTimeException tooFar) {
            return Optional.empty();
        }
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
