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
 * @param title    heading; by it people sort and filter.
 * @param isFigure whether it is aligned to the right.
 * @param quantity how people write its values; null: words.
 * @param value    what a row has there, to be compared.
 * @param text     what a row shows there.
 * @param names    what else a row's value may be called.
 * @param rank     0: always shown; of the others the highest is left out first where a screen is too narrow.
 * @param <T>      kind of the rows.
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

    /** A column of words. */
    public static <T> Column<T> word(final String title, final Function<T, Object> text) {
        return new Column<>(title, false, null, text, text, row -> List.of(), 0);
    }

    /** A column of figures, or of texts that look like them. */
    public static <T> Column<T> figure(final String title, final Function<T, Object> text) {
        return new Column<>(title, true, null, text, text, row -> List.of(), 0);
    }

    /** A column of counts. */
    public static <T> Column<T> count(final String title, final ToLongFunction<T> count) {
        return amount(title, Quantity.COUNT, count, row -> Text.count(count.applyAsLong(row)));
    }

    /** A column of sizes. */
    public static <T> Column<T> size(final String title, final ToLongFunction<T> bytes) {
        return amount(title, Quantity.SIZE, bytes, row -> Text.bytes(bytes.applyAsLong(row)));
    }

    /** A column of shares. */
    public static <T> Column<T> share(final String title, final ToLongFunction<T> part, final ToLongFunction<T> whole) {
        return amount(
                title,
                Quantity.SHARE,
                row -> whole.applyAsLong(row) <= 0
                        ? -1
                        : Math.round(PPM * part.applyAsLong(row) / whole.applyAsLong(row)),
                row -> Text.percent(part.applyAsLong(row), whole.applyAsLong(row)));
    }

    /** A column of differences between shares, in ppm; a row without one sorts first. */
    public static <T> Column<T> difference(final String title, final Function<T, OptionalLong> ppm) {
        return amount(title, Quantity.SHARE, row -> ppm.apply(row).orElse(Long.MIN_VALUE), row -> {
            final OptionalLong value = ppm.apply(row);
            return value.isEmpty()
                    ? "-"
                    : String.format(Locale.ROOT, "%+.1f %%", Math.round(value.getAsLong() / 1e3) / 1e1);
        });
    }

    /**
     * A column that tells how long ago something was.
     *
     * @param thenMs of a row, milliseconds since 1970; 0: never.
     * @param nowMs  milliseconds since 1970.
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

    /** The same, where rows go by other names too: a node by its address. */
    public Column<T> or(final Function<T, List<String>> others) {
        return new Column<>(title, isFigure, quantity, value, text, others, rank);
    }

    /** The same, left out where a screen is too narrow. */
    public Column<T> minor(final int order) {
        return new Column<>(title, isFigure, quantity, value, text, names, order);
    }

    /**
     * Whether a person means this column.
     *
     * @param name in any case, with blanks or hyphens.
     * @return true for its title.
     */
    boolean isCalled(final String name) {
        return plain(title).equals(plain(name));
    }

    static String plain(final String name) {
        return name.strip().replaceAll("[ _-]+", "-").toLowerCase(Locale.ROOT);
    }

    /** By value: figures as such, all else as words. */
    int compare(final T one, final T other) {
        final Object left = value.apply(one);
        final Object right = value.apply(other);
        return left instanceof Number a && right instanceof Number b
                ? Long.compare(a.longValue(), b.longValue())
                : NaturalOrder.compare(String.valueOf(left), String.valueOf(right));
    }
}
