package io.stowage.tools.cli;

import io.stowage.common.text.NaturalOrder;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.Text;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A column of a listing.
 *
 * @param title the heading, which is also the column's name for sorting and filtering.
 * @param isFigure whether the column is right-aligned.
 * @param quantity how filter values are parsed, or null for text.
 * @param value returns a row's value for comparisons.
 * @param text returns a row's displayed value.
 * @param names returns alternative names that a filter also matches.
 * @param rank 0 if the column is always shown; otherwise, the highest rank is dropped first on a narrow screen.
 * @param <T> the row type.
 */
public record Column<T>(
        String title,
        boolean isFigure,
        @Nullable Quantity quantity,
        Function<T, Object> value,
        Function<T, Object> text,
        Function<T, List<String>> names,
        int rank) {
    private static final double PPM = 1e6;

    /** Creates a left-aligned text column. */
    public static <T> Column<T> word(final String title, final Function<T, Object> text) {
        return new Column<>(title, false, null, text, text, row -> List.of(), 0);
    }

    /** Creates a right-aligned column of numbers or formatted numbers. */
    public static <T> Column<T> figure(final String title, final Function<T, Object> text) {
        return new Column<>(title, true, null, text, text, row -> List.of(), 0);
    }

    /** Creates a column of counts. */
    public static <T> Column<T> count(final String title, final ToLongFunction<T> count) {
        return amount(title, Quantity.COUNT, count, row -> Text.count(count.applyAsLong(row)));
    }

    /** Creates a column of sizes in bytes. */
    public static <T> Column<T> size(final String title, final ToLongFunction<T> bytes) {
        return amount(title, Quantity.SIZE, bytes, row -> Text.bytes(bytes.applyAsLong(row)));
    }

    /** Creates a column that shows {@code part} as a percentage of {@code whole}. */
    public static <T> Column<T> share(final String title, final ToLongFunction<T> part, final ToLongFunction<T> whole) {
        return amount(
                title,
                Quantity.SHARE,
                row -> whole.applyAsLong(row) <= 0
                        ? -1
                        : Math.round(PPM * part.applyAsLong(row) / whole.applyAsLong(row)),
                row -> Text.percent(part.applyAsLong(row), whole.applyAsLong(row)));
    }

    /**
     * Creates a column that shows a difference in parts per million as a signed percentage. Rows without a value show a
     * dash and sort lowest.
     */
    public static <T> Column<T> difference(final String title, final Function<T, OptionalLong> ppm) {
        return amount(title, Quantity.SHARE, row -> ppm.apply(row).orElse(Long.MIN_VALUE), row -> {
            final OptionalLong value = ppm.apply(row);
            return value.isEmpty()
                    ? "-"
                    : String.format(Locale.ROOT, "%+.1f %%", Math.round(value.getAsLong() / 1e3) / 1e1);
        });
    }

    /**
     * Creates a column that shows how long ago an event was.
     *
     * @param thenMs returns a row's event time in milliseconds since 1970, or 0 for never.
     * @param nowMs the current time in milliseconds since 1970.
     */
    public static <T> Column<T> ago(final String title, final ToLongFunction<T> thenMs, final long nowMs) {
        return new Column<>(
                title,
                false,
                Quantity.TIME,
                row -> thenMs.applyAsLong(row) == 0 ? Long.MAX_VALUE : (nowMs - thenMs.applyAsLong(row)) * 1_000_000,
                row -> Text.ago(thenMs.applyAsLong(row), nowMs),
                row -> List.of(),
                0);
    }

    private static <T> Column<T> amount(
            final String title,
            final Quantity quantity,
            final ToLongFunction<T> value,
            final Function<T, Object> text) {
        return new Column<>(title, true, quantity, value::applyAsLong, text, row -> List.of(), 0);
    }

    /** Returns a copy whose filters also match alternative names, such as a node's address. */
    public Column<T> withAliases(final Function<T, List<String>> others) {
        return new Column<>(title, isFigure, quantity, value, text, others, rank);
    }

    /** Returns a copy that may be dropped on a narrow screen. The highest {@code order} is dropped first. */
    public Column<T> optional(final int order) {
        return new Column<>(title, isFigure, quantity, value, text, names, order);
    }

    /**
     * Returns whether {@code name} matches the title, ignoring case and the difference between spaces, hyphens and
     * underscores.
     */
    boolean hasName(final String name) {
        return normalize(title).equals(normalize(name));
    }

    static String normalize(final String name) {
        return name.strip().replaceAll("[ _-]+", "-").toLowerCase(Locale.ROOT);
    }

    /** Compares two rows by this column: numbers numerically, and other values as text in natural order. */
    int compare(final T one, final T other) {
        final Object left = value.apply(one);
        final Object right = value.apply(other);
        return left instanceof Number a && right instanceof Number b
                ? Long.compare(a.longValue(), b.longValue())
                : NaturalOrder.compare(String.valueOf(left), String.valueOf(right));
    }
}
