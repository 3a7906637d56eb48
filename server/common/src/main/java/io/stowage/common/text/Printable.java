package io.stowage.common.text;

import java.util.Locale;

/**
 * Escapes untrusted text for safe display. Control characters, and invisible or bidirectional formatting marks, are
 * written as in {@code \}{@code u001b}. On a terminal they could otherwise clear the screen, forge a line or disguise
 * the text.
 */
public final class Printable {
    private static final char ESCAPE = 27;
    private static final char DELETE = 127;

    private Printable() {}

    /** Escapes all unprintable characters, including line breaks. */
    public static String of(final String text) {
        return escaped(text, false, false);
    }

    /** Escapes multi-line text, but keeps line feeds, tabs and, if {@code hasColour}, ANSI colour codes. */
    public static String lines(final String lines, final boolean hasColour) {
        return escaped(lines, true, hasColour);
    }

    private static String escaped(final String text, final boolean hasLines, final boolean hasColour) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) >= DELETE) {
                return escapedSlowly(text, hasLines, hasColour);
            }
        }
        return text;
    }

    private static String escapedSlowly(final String text, final boolean hasLines, final boolean hasColour) {
        StringBuilder escaped = null;
        for (int i = 0; i < text.length(); ) {
            final int codePoint = text.codePointAt(i);
            final int length = Character.charCount(codePoint);
            final boolean isShown = isShown(codePoint)
                    || (hasLines && (codePoint == '\n' || codePoint == '\t'))
                    || (hasColour && isColour(text, i));
            if (!isShown && escaped == null) {
                escaped = new StringBuilder(text.length() + 16).append(text, 0, i);
            }
            if (escaped != null) {
                if (isShown) {
                    escaped.appendCodePoint(codePoint);
                } else {
                    for (int unit = i; unit < i + length; unit++) {
                        escaped.append(String.format(Locale.ROOT, "\\u%04x", (int) text.charAt(unit)));
                    }
                }
            }
            i += length;
        }
        return escaped == null ? text : escaped.toString();
    }

    private static boolean isShown(final int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** Returns whether an ANSI colour code starts at this index: ESC, '[', digits, 'm'. */
    private static boolean isColour(final String text, final int at) {
        if (text.charAt(at) != ESCAPE || at + 1 >= text.length() || text.charAt(at + 1) != '[') {
            return false;
        }
        int end = at + 2;
        while (end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        return end < text.length() && text.charAt(end) == 'm';
    }
}
