package io.stowage.common.text;

/**
 * What a page can use of the place where it is shown.
 *
 * @param hasColour whether colours are shown.
 * @param width     characters of a line, which tables should not exceed.
 */
public record Look(boolean hasColour, int width) {
    /** For files and programs: no colours, and nothing is left out. */
    public static final Look PLAIN = new Look(false, Integer.MAX_VALUE);

    /** The same with lines of any length. */
    public Look wide() {
        return new Look(hasColour, Integer.MAX_VALUE);
    }
}
