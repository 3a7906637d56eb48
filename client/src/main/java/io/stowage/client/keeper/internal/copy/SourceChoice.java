package io.stowage.client.keeper.internal.copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Varies the sources between the attempts of a copy, because its failure does not say which one is bad. */
@SuppressWarnings("doclint:missing")
public final class SourceChoice {
    private SourceChoice() {}

    /**
     * Orders the candidates so that the first {@code needed} are those to read. The first attempts rotate the given
     * order, which avoids any one bad source. Later ones go through every combination.
     */
    public static List<Integer> order(final List<Integer> candidates, final int needed, final int failures) {
        final List<Integer> ids = new ArrayList<>(candidates);
        if (failures < ids.size() || ids.size() <= needed) {
            Collections.rotate(ids, -failures);
            return ids;
        }
        // The server's order changes between attempts.
        Collections.sort(ids);
        long rank = failures % combinations(ids.size(), needed);
        for (int i = 0, chosen = 0; chosen < needed; i++) {
            final long withThis = combinations(ids.size() - i - 1, needed - chosen - 1);
            if (rank < withThis) {
                Collections.swap(ids, chosen++, i);
            } else {
                rank -= withThis;
            }
        }
        return ids;
    }

    /** Returns n choose k, or some number above any count of failures. */
    private static long combinations(final int n, final int k) {
        long count = 1;
        for (int i = 1; i <= k && count <= Integer.MAX_VALUE; i++) {
            count = count * (n - k + i) / i;
        }
        return count;
    }
}
