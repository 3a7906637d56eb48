package io.stowage.common.text;

/**
 * Computes the terminal columns that text occupies: two for East Asian wide characters and emoji, none for combining
 * marks, one for all others.
 */
public final class DisplayWidth {
    /** First and last code point of the Unicode blocks whose East Asian width is wide or fullwidth. */
    private static final int[][] WIDE = {
        {0x1100, 0x115F},
        {0x2E80, 0x303E},
        {0x3041, 0x4DBF},
        {0x4E00, 0xA4CF},
        {0xA960, 0xA97F},
        {0xAC00, 0xD7A3},
        {0xF900, 0xFAFF},
        {0xFE10, 0xFE19},
        {0xFE30, 0xFE6F},
        {0xFF01, 0xFF60},
        {0xFFE0, 0xFFE6},
        {0x16FE0, 0x1B2FF},
        {0x1F200, 0x1F2FF},
        {0x20000, 0x3FFFD}
    };

    private static final int FIRST_COMBINING_MARK = 0x300;

    private DisplayWidth() {}

    /** Returns the width of one line, in columns. */
    public static int of(final String text) {
        int width = 0;
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            width += of(text.codePointAt(i));
        }
        return width;
    }

    /** Returns the length, in chars, of the longest prefix that fits in the given number of columns. */
    public static int fitting(final String text, final int columns) {
        int end = 0;
        int used = 0;
        while (end < text.length()) {
            used += of(text.codePointAt(end));
            if (used > columns) {
                break;
            }
            end = text.offsetByCodePoints(end, 1);
        }
        return end;
    }

    private static int of(final int codePoint) {
        if (codePoint < FIRST_COMBINING_MARK) {
            return 1;
        }
        final int type = Character.getType(codePoint);
        final boolean isHangulVowelOrFinal = codePoint >= 0x1160 && codePoint <= 0x11FF;
        if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK || isHangulVowelOrFinal) {
            return 0;
        }
        for (final int[] range : WIDE) {
            if (codePoint >= range[0] && codePoint <= range[1]) {
                return 2;
            }
        }
        return Character.isEmojiPresentation(codePoint) ? 2 : 1;
    }
}
