package io.stowage.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Minimises a failing list with the ddmin algorithm (Zeller and Hildebrandt, "Simplifying and isolating
 * failure-inducing input", IEEE TSE 2002). It removes ever smaller parts while the list still fails, until no single
 * item can be removed or the test budget is spent.
 */
final class DeltaDebugging {
    private DeltaDebugging() {}

    /**
     * Reduces a failing list.
     *
     * @param items the list to reduce; it must fail.
     * @param fails tests whether a subsequence fails; it also returns false once the test budget is spent.
     * @return a failing subsequence of the items.
     */
    static <T> List<T> reduce(final List<T> items, final Predicate<List<T>> fails) {
        List<T> left = List.copyOf(items);
        int size = Math.max(1, left.size() / 2);
        while (!left.isEmpty()) {
            final List<T> smaller = without(left, size, fails);
            if (smaller.size() < left.size()) {
                left = smaller;
                size = Math.max(1, Math.min(size, left.size() / 2));
            } else if (size == 1) {
                return left;
            } else {
                size /= 2;
            }
        }
        return left;
    }

    /**
     * Tries to remove each block of {@code size} items, and returns the remaining list, which still fails. Starts at
     * the end, because late items are the least likely to be needed.
     */
    private static <T> List<T> without(final List<T> items, final int size, final Predicate<List<T>> fails) {
        List<T> left = items;
        for (int to = items.size(); to > 0; to -= size) {
            final List<T> candidate = new ArrayList<>(left.subList(0, Math.max(0, to - size)));
            candidate.addAll(left.subList(to, left.size()));
            if (fails.test(candidate)) {
                left = candidate;
            }
        }
        return left;
    }
}
