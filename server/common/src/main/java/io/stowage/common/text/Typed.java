package io.stowage.common.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes from a value what is not meant: blanks of every kind, and quotes that no shell and no parser took away. */
public final class Typed {
    private static final String AROUND = "[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\u201E\"']+";
    private static final Pattern ENDS = Pattern.compile("^" + AROUND + "|" + AROUND + "$");

    /** A path behind another one, with something else than a comma between them. */
    private static final Pattern TWO_PATHS = Pattern.compile("..+?[;:|\\s]\\s*/.*");

    private Typed() {}

    /** A value without them. */
    public static String value(final String text) {
        return ENDS.matcher(text).replaceAll("");
    }

    /**
     * Splits a list of paths.
     *
     * @throws IllegalArgumentException if it cannot be split as it is written; the message is a clause that begins with 'it'.
     */
    public static List<String> list(final String text) {
        final List<String> elements = Stream.of(
                        value(text).replace("[", "").replace("]", "").split(",", -1))
                .map(Typed::value)
                .filter(element -> !element.isEmpty())
                .toList();
        if (elements.stream().anyMatch(element -> TWO_PATHS.matcher(element).matches())) {
            throw new IllegalArgumentException("it is not a list; write it with commas, like /a,/b");
        }
        return elements;
    }
}
