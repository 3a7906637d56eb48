package io.stowage.scenario;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Suggests a known name for a misspelled one, in a scenario or on the command line. */
public final class NearestName {
    /** Longer names get no hint: they are unlikely to be typos, and are slow to compare. */
    private static final int MAX_HINTED_CHARS = 64;

    /** {@link #of} compares only this many leading characters, because a pasted file would take seconds. */
    private static final int MAX_COMPARED_CHARS = 256;

    private NearestName() {}

    /** Returns a "did you mean" suffix for an error message, or an empty string if no known name is close. */
    static String hint(final String name, final Collection<String> known) {
        if (name.length() > MAX_HINTED_CHARS) {
            return "";
        }
        String nearest = "";
        int least = Math.max(2, name.length() / 2);
        for (final String candidate : known) {
            final int distance = distance(name.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest.isEmpty() ? "" : "; did you mean '" + nearest + "'?";
    }

    /**
     * Returns the known name with the smallest edit distance to {@code name}.
     *
     * @param known at least one name.
     */
    public static String of(final String name, final List<String> known) {
        final String start = name.substring(0, Math.min(name.length(), MAX_COMPARED_CHARS));
        return known.stream()
                .min(Comparator.comparingInt(candidate -> distance(start, candidate)))
                .orElseThrow();
    }

    /** Returns the nearest known name if it is close enough to be a likely typo, or else an empty string. */
    public static String near(final String name, final List<String> known) {
        final String nearest = known.isEmpty() ? "" : of(name, known);
        return nearest.isEmpty() || distance(name, nearest) > Math.max(1, name.length() / 2) ? "" : nearest;
    }

    /** Returns the Levenshtein distance: the least number of characters to insert, delete or replace. */
    private static int distance(final String from, final String to) {
        int[] previous = new int[to.length() + 1];
        int[] current = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            current[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                final int replaced = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                current[j] = Math.min(replaced, Math.min(previous[j], current[j - 1]) + 1);
            }
            final int[] swap = previous;
            previous = current;
            current = swap;
        }
        return previous[to.length()];
    }
}
