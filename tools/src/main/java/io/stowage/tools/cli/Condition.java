package io.stowage.tools.cli;

import io.stowage.common.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A filter condition on one column of a listing.
 *
 * @param column the column name as the user typed it.
 * @param sign one of {@code = != < <= > >=}.
 * @param wanted the value to compare with, as the user typed it.
 */
record Condition(String column, String sign, String wanted) {
    private static final Pattern FORM = Pattern.compile("\\s*([^=!<>]+?)\\s*(!=|<=|>=|=|<|>)\\s*(.*?)\\s*");

    private static final Map<Quantity, Long> TYPICAL_VALUES =
            Map.of(Quantity.SHARE, 500_000L, Quantity.SIZE, 1L << 40, Quantity.TIME, TimeUnit.MINUTES.toNanos(1));

    /**
     * Parses a condition such as {@code STATE=LOST}.
     *
     * @throws IllegalArgumentException if the text is not a condition; the message shows the syntax.
     */
    static Condition parse(final String text) {
        final Matcher form = FORM.matcher(text);
        if (!form.matches() || form.group(3).isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a condition; write it like STATE=LOST or 'FULL>80%'");
        }
        return new Condition(form.group(1), form.group(2), form.group(3));
    }

    /**
     * Compiles the condition into a row predicate for the given column.
     *
     * @throws IllegalArgumentException if the value or operator does not suit the column's type.
     */
    <T> Predicate<T> toPredicate(final Column<T> in) {
        final Quantity quantity = in.quantity();
        final boolean isEquality = sign.equals("=") || sign.equals("!=");
        if (quantity != null) {
            final long value = parse(quantity);
            return row ->
                    in.value().apply(row) instanceof Number number && holds(Long.compare(number.longValue(), value));
        }
        if (isEquality) {
            final List<Pattern> patterns =
                    Stream.of(wanted.split(",", -1)).map(Condition::pattern).toList();
            return row -> sign.equals("=") == matchesText(in, row, patterns);
        }
        if (!in.isFigure()) {
            throw new IllegalArgumentException(
                    "'" + in.title() + "' is a text column; write '" + in.title() + '=' + wanted + "'");
        }
        final long value = parse(Quantity.COUNT);
        return row -> in.value().apply(row) instanceof Number number && holds(Long.compare(number.longValue(), value));
    }

    /**
     * Parses the value, and rejects a number that has probably lost its unit: 80 is not 80 %, and would match almost
     * every row.
     */
    private long parse(final Quantity quantity) {
        try {
            final long value = quantity.read(wanted);
            final String suggestion = quantity.suggestUnit(wanted, TYPICAL_VALUES.getOrDefault(quantity, 0L));
            if (!suggestion.isEmpty()) {
                throw new IllegalArgumentException("it has no unit; write " + suggestion);
            }
            return value;
        } catch (final IllegalArgumentException invalid) {
            throw new IllegalArgumentException("'" + wanted + "' cannot be used: " + invalid.getMessage(), invalid);
        }
    }

    private boolean holds(final int order) {
        return switch (sign) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            default -> order >= 0;
        };
    }

    /** Returns whether a pattern matches the whole cell, one of its words, or one of its aliases. */
    private static <T> boolean matchesText(final Column<T> in, final T row, final List<Pattern> patterns) {
        final String cell = String.valueOf(in.value().apply(row));
        return Stream.of(Stream.of(cell), Stream.of(cell.split(" ", -1)), in.names().apply(row).stream())
                .flatMap(names -> names)
                .anyMatch(name -> patterns.stream()
                        .anyMatch(pattern -> pattern.matcher(name).matches()));
    }

    /** Compiles a case-insensitive pattern in which {@code *} matches any text. */
    private static Pattern pattern(final String wanted) {
        return Pattern.compile(
                Stream.of(wanted.strip().split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.CASE_INSENSITIVE);
    }
}
