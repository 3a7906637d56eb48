package io.stowage.common.text;

/**
 * The capabilities of the terminal or file to which a page is written.
 *
 * @param hasColour whether ANSI colours may be used.
 * @param width the line width in columns, which tables should not exceed.
 */
public record Look(boolean hasColour, int width) {
    /** The style for files and pipes: no colours and no width limit. */
    public static final Look PLAIN = new Look(false, Integer.MAX_VALUE);

    /** Returns a copy without a width limit. */
    public Look wide() {
        return new Look(hasColour, Integer.MAX_VALUE);
    }
}
