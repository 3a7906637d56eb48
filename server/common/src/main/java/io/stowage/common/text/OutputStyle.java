package io.stowage.common.text;

/**
 * The capabilities of the terminal or file to which a page is written.
 *
 * @param hasColour whether ANSI colours may be used.
 * @param width the line width in columns, which tables should not exceed.
 */
public record OutputStyle(boolean hasColour, int width) {
    /** The style for files and pipes: no colours and no width limit. */
    public static final OutputStyle PLAIN = new OutputStyle(false, Integer.MAX_VALUE);

    /** Returns a copy without a width limit. */
    public OutputStyle wide() {
        return new OutputStyle(hasColour, Integer.MAX_VALUE);
    }
}
