package io.stowage.codecs.wire;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds, formats and parses the version of an extent table: a change count in the upper 40 bits, and 24 random bits
 * that distinguish copies that have diverged. Its text form, such as {@code 12-9f3a61}, is the table's name for
 * operators. Version 0 means none.
 */
public final class TableVersions {
    private static final int RANDOM_BITS = 24;
    private static final long RANDOM_MASK = (1L << RANDOM_BITS) - 1;
    private static final long MAX_CHANGES = Long.MAX_VALUE >>> RANDOM_BITS;
    private static final Pattern NAME = Pattern.compile("([0-9]{1,12})-([0-9a-fA-F]{6})");

    private TableVersions() {}

    /**
     * Returns the version with a change count and the lowest 24 bits of {@code random}.
     *
     * @throws IllegalArgumentException if the count is negative or needs more than 39 bits.
     */
    public static long of(final long changes, final long random) {
        if (changes < 0 || changes > MAX_CHANGES) {
            throw new IllegalArgumentException("a table's change count is 0 to " + MAX_CHANGES + ", not " + changes);
        }
        return changes << RANDOM_BITS | (random & RANDOM_MASK);
    }

    /** Returns a version's change count, which is 0 for a table without a stored identity. */
    public static long changes(final long version) {
        return version >>> RANDOM_BITS;
    }

    /** Returns a version's name, such as {@code 12-9f3a61}. */
    public static String format(final long version) {
        return String.format(Locale.ROOT, "%d-%06x", changes(version), version & RANDOM_MASK);
    }

    /**
     * Returns the version with this name, ignoring case and surrounding whitespace.
     *
     * @throws IllegalArgumentException if the text is not a table name.
     */
    public static long parse(final String text) {
        final Matcher name = NAME.matcher(text.strip());
        if (!name.matches()) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a table name: expected a number, a hyphen and six hexadecimal digits, as in 12-9f3a61");
        }
        return of(Long.parseLong(name.group(1)), Long.parseLong(name.group(2), 16));
    }
}
