package io.stowage.bench.output;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Computes medians, and formats numbers independently of the locale. */
public final class Numbers {
    private Numbers() {}

    /** Formats one value with a {@link String#format} pattern. */
    public static String format(final String format, final Object value) {
        return String.format(Locale.ROOT, format, value);
    }

    /** Returns "met" or "missed". */
    public static String verdict(final boolean isMet) {
        return isMet ? "met" : "missed";
    }

    /** Returns the median of one or more values. For an even count, it is the upper of the middle two. */
    public static double median(final double... figures) {
        final double[] sorted = figures.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    /**
     * Returns the median of {@code figure} over a non-empty list. For an even count, it is the upper of the middle two.
     */
    public static <T> double median(final List<T> all, final ToDoubleFunction<T> figure) {
        return median(all.stream().mapToDouble(figure).toArray());
    }
}
