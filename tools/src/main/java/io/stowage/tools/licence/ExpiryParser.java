package io.stowage.tools.licence;

import io.stowage.common.text.Quantity;
import io.stowage.common.text.UserInput;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a licence expiry: a date, a date and time, a period from now, or "never". */
final class ExpiryParser {
    private static final Set<String> NEVER = Set.of("never", "none", "unlimited", "perpetual", "0");
    private static final Pattern CALENDAR_PERIOD = Pattern.compile("(\\d{1,4}) ?(?:(y|yrs?|years?)|mo|months?)");
    private static final Pattern PERIOD = Pattern.compile("\\d[\\d.,]* ?[a-z]+(?: ?\\d+ ?[a-z]+)*");
    private static final Pattern TIME = Pattern.compile(
            "(.+?)(?:t|,? )(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:\\.\\d{1,9})?)? ?(?:z|utc|gmt)?([-+]\\d{2}(?::?\\d{2})?)?");
    private static final Pattern ORDINAL = Pattern.compile("(?<=\\d)(st|nd|rd|th)\\b");
    private static final int MONTHS = 12;
    private static final int YEAR_DIGITS = 4;
    private static final int MONTH_LETTERS = 3;

    private ExpiryParser() {}

    /**
     * Parses an expiry. A date means the end of that day, and a time without an offset is UTC.
     *
     * @return milliseconds since 1970, or 0 for never.
     * @throws IllegalArgumentException if the text is invalid or ambiguous; the message is a clause that begins with
     *     "it".
     */
    static long parse(final String typed, final long nowMs) {
        final String text = UserInput.value(Normalizer.normalize(typed, Normalizer.Form.NFKC))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\p{Pd}\u2212]", "-")
                .replaceAll("\\s+", " ");
        if (NEVER.contains(text)) {
            return 0;
        }
        final String period = text.replaceFirst("^(in |\\+)", "");
        final Matcher calendar = CALENDAR_PERIOD.matcher(period);
        if (calendar.matches()) {
            return Instant.ofEpochMilli(nowMs)
                    .atOffset(ZoneOffset.UTC)
                    .plusMonths(Long.parseLong(calendar.group(1)) * (calendar.group(2) == null ? 1 : MONTHS))
                    .toInstant()
                    .toEpochMilli();
        }
        if (period.matches("\\d+ ?m")) {
            throw new IllegalArgumentException("it may mean minutes or months; write 'min' or 'months'");
        }
        if (PERIOD.matcher(period).matches()) {
            return nowMs + TimeUnit.NANOSECONDS.toMillis(periodNs(period));
        }
        try {
            // The first millisecond of 1970 would mean "never".
            return Math.max(1, instant(text).toEpochMilli());
        } catch (final DateTimeException impossible) {
            throw new IllegalArgumentException(
                    "it is not a valid date or time: " + impossible.getMessage(), impossible);
        }
    }

    private static long periodNs(final String period) {
        try {
            return Quantity.TIME.read(period);
        } catch (final IllegalArgumentException noPeriod) {
            throw notADate();
        }
    }

    private static Instant instant(final String text) {
        final Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            return date(text).atTime(LocalTime.MAX).toInstant(ZoneOffset.UTC);
        }
        return date(time.group(1))
                .atTime(number(time.group(2)), number(time.group(3)), time.group(4) == null ? 0 : number(time.group(4)))
                .toInstant(time.group(5) == null ? ZoneOffset.UTC : ZoneOffset.of(time.group(5)));
    }

    private static LocalDate date(final String text) {
        final String[] parts = ORDINAL.matcher(text)
                .replaceAll("")
                .replaceFirst("^(\\d{4})(\\d{2})(\\d{2})$", "$1-$2-$3")
                .split("[-/., ]+", -1);
        if (parts.length != 3) {
            throw notADate();
        }
        if (isYear(parts[0])) {
            return LocalDate.of(number(parts[0]), month(parts[1]), number(parts[2]));
        }
        if (!isYear(parts[2])) {
            throw notADate();
        }
        final int year = number(parts[2]);
        if (!isNumber(parts[0]) || (isNumber(parts[1]) && number(parts[1]) > MONTHS)) {
            return LocalDate.of(year, month(parts[0]), number(parts[1]));
        }
        final LocalDate dayFirst = LocalDate.of(year, month(parts[1]), number(parts[0]));
        if (isNumber(parts[1]) && dayFirst.getDayOfMonth() <= MONTHS && number(parts[0]) != number(parts[1])) {
            throw new IllegalArgumentException("it may mean " + dayFirst + " or "
                    + LocalDate.of(year, number(parts[0]), number(parts[1])) + "; write one of them");
        }
        return dayFirst;
    }

    private static int month(final String part) {
        return isNumber(part)
                ? number(part)
                : Stream.of(Month.values())
                        .filter(month -> part.length() >= MONTH_LETTERS
                                && month.name().startsWith(part.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(ExpiryParser::notADate)
                        .getValue();
    }

    private static boolean isYear(final String part) {
        return isNumber(part) && part.length() == YEAR_DIGITS;
    }

    private static boolean isNumber(final String part) {
        return part.matches("\\d{1,4}");
    }

    private static int number(final String part) {
        if (!isNumber(part)) {
            throw notADate();
        }
        return Integer.parseInt(part);
    }

    private static IllegalArgumentException notADate() {
        return new IllegalArgumentException(
                "it is not a date; write it like 2027-12-31, '2027-12-31 18:00 +01:00', 90d, '1 year' or never");
    }
}
