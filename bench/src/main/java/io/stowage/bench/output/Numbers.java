package io.stowage.bench.output;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** How figures are summed up and written, the same in every locale. */
public final class Numbers {
    private Numbers() {}

    /** One figure, in a format of {@link String#format}. */
    public static String format(final String format, final Object value) {
        return String.format(Locale.ROOT, format, value);
    }

    /** The word for a target. */
    public static String verdict(final boolean isMet) {
        return isMet ? "met" : "missed";
    }

    /** The median of at least one figure; of an even number, the upper one of the two. */
    public static double median(final double... figures) {
        final double[] sorted = figures.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }

    /** The median of one figure of each. */
    public static <T> double median(final List<T> all, final ToDoubleFunction<T> figure) {
        return median(all.stream().mapToDouble(figure).toArray());
    }
}
