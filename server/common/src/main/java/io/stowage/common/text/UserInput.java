package io.stowage.common.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Cleans up values that a user typed or pasted, by removing surrounding whitespace and quotes that the shell or parser
 * left.
 */
public final class UserInput {
    private static final String AROUND = "[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\u201E\"']+";
    private static final Pattern ENDS = Pattern.compile("^" + AROUND + "|" + AROUND + "$");

    /** Matches two paths that are separated by something other than a comma. */
    private static final Pattern TWO_PATHS = Pattern.compile("..+?[;:|\\s]\\s*/.*");

    private UserInput() {}

    /** Returns the text without surrounding whitespace, invisible characters and quotes. */
    public static String value(final String text) {
        return ENDS.matcher(text).replaceAll("");
    }

    /**
     * Splits a comma-separated list of paths.
     *
     * @throws IllegalArgumentException if it uses another separator; the message is a clause that starts with "it".
     */
    public static List<String> list(final String text) {
        final List<String> elements = Stream.of(
                        value(text).replace("[", "").replace("]", "").split(",", -1))
                .map(UserInput::value)
                .filter(element -> !element.isEmpty())
                .toList();
        if (elements.stream().anyMatch(element -> TWO_PATHS.matcher(element).matches())) {
            throw new IllegalArgumentException("it is not a list; write it with commas, like /a,/b");
        }
        return elements;
    }
}
