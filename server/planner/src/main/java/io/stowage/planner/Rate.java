package io.stowage.planner;

import io.stowage.common.text.Quantity;
import io.stowage.common.text.UserInput;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A data rate parsed from text such as {@code 2TiB/day}, {@code 10 TB a month}, {@code 50 MB/s} or {@code 1 Gbit/s}.
 */
record Rate(long bytes, long seconds) {
    static final long DAY_SECONDS = 86_400;

    /** A year of 365.25 days. A month counts as a twelfth of it. */
    private static final long YEAR_SECONDS = DAY_SECONDS * 1_461 / 4;

    private static final Pattern SYNTAX =
            Pattern.compile("(?i)(.+?)(?:\\s*/\\s*|\\s+(?:per|an?|each|every)\\s+|\\s+(?=[a-z]+ly$))([a-z]+)");
    private static final Pattern BITS = Pattern.compile("(?i)(.*[kmgt])bits?");

    /**
     * Parses a rate.
     *
     * @throws IllegalArgumentException if the text is not a rate; the message is a clause that begins with "it".
     */
    static Rate parse(final String text) {
        final Matcher matcher = SYNTAX.matcher(
                UserInput.value(text).replaceFirst("bps$", "bit/s").replaceFirst("Bps$", "B/s"));
        if (!matcher.matches()) {
            throw new IllegalArgumentException("it must give a size and a time");
        }
        final Matcher bits = BITS.matcher(matcher.group(1));
        final long bytes = bits.matches() ? size(bits.group(1) + 'B') / Byte.SIZE : size(matcher.group(1));
        return new Rate(bytes, seconds(matcher.group(2)));
    }

    /**
     * Parses a positive size into bytes. A bare number is rejected, because the user has probably forgotten the unit.
     */
    static long size(final String text) {
        final long bytes = Quantity.SIZE.read(text);
        if (text.chars().noneMatch(Character::isLetter)) {
            throw new IllegalArgumentException("it has a size without a unit");
        }
        if (bytes == 0) {
            throw new IllegalArgumentException("it has a size of 0");
        }
        return bytes;
    }

    private static long seconds(final String period) {
        return switch (period.toLowerCase(Locale.ROOT)) {
            case "s", "sec", "second" -> 1;
            case "min", "minute" -> 60;
            case "h", "hr", "hour", "hourly" -> 3_600;
            case "d", "day", "daily" -> DAY_SECONDS;
            case "w", "wk", "week", "weekly" -> 7 * DAY_SECONDS;
            case "mo", "month", "monthly" -> YEAR_SECONDS / 12;
            case "quarter", "quarterly" -> YEAR_SECONDS / 4;
            case "y", "yr", "year", "yearly" -> YEAR_SECONDS;
            default ->
                throw new IllegalArgumentException(
                        "it has '" + period + "' for a second, hour, day, week, month or year");
        };
    }

    /** Returns the bytes that accumulate at this rate in the given time, but at least 1. */
    long bytesIn(final long otherSeconds) {
        return Math.max(1, Math.round((double) bytes * otherSeconds / seconds));
    }
}
