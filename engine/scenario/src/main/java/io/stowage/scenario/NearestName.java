package io.stowage.scenario;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds what somebody may have meant by a name that is not known, in a scenario or on the command line. */
public final class NearestName {
    /** Nobody mistypes a name into one of this length, and to compare it would take long. */
    private static final int LONGEST = 64;

    /** So much of a name is compared where some answer is needed; a pasted file would take seconds. */
    private static final int COMPARED = 256;

    private NearestName() {}

    /** A hint to put behind an error, or nothing where no known name is near. */
    static String hint(final String name, final Collection<String> known) {
        if (name.length() > LONGEST) {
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
     * The nearest name.
     *
     * @param known names, at least one.
     * @return the one with the fewest letters to change.
     */
    public static String of(final String name, final List<String> known) {
        final String start = name.substring(0, Math.min(name.length(), COMPARED));
        return known.stream()
                .min(Comparator.comparingInt(candidate -> distance(start, candidate)))
                .orElseThrow();
    }

    /** The nearest name, if it is near enough to be meant: empty where none is. */
    public static String near(final String name, final List<String> known) {
        final String nearest = known.isEmpty() ? "" : of(name, known);
        return nearest.isEmpty() || distance(name, nearest) > Math.max(1, name.length() / 2) ? "" : nearest;
    }

    /** How far two names are apart (Levenshtein): the least number of letters to insert, delete or replace. */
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
