package io.stowage.tools.cli;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal, in columns and lines. */
public record ScreenSize(int width, int height) {
    /** The page height, in lines, when output is not a terminal. */
    public static final int PAGE = 60;

    /** The size assumed for a terminal that does not report one. */
    static final ScreenSize DEFAULT = new ScreenSize(80, 24);

    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([0-9]{1,4}) ([0-9]{1,4})\\s*");
    private static final int MIN_WIDTH = 40;
    private static final int MIN_HEIGHT = 10;

    /**
     * Queries the current size of this process's terminal. It is not cached, because the user may resize the window.
     */
    static ScreenSize ofTerminal() {
        try {
            final Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return stty.waitFor(1, TimeUnit.SECONDS)
                        ? read(new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        : DEFAULT;
            } finally {
                stty.destroy();
            }
        } catch (final IOException noTerminal) {
            return DEFAULT;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return DEFAULT;
        }
    }

    /**
     * Parses the output of {@code stty size}. Uses 80 by 24 for invalid text or values of 0, and raises small values to
     * 40 columns and 10 lines.
     */
    static ScreenSize read(final String rowsAndColumns) {
        final Matcher size = ROWS_AND_COLUMNS.matcher(rowsAndColumns);
        if (!size.matches()) {
            return DEFAULT;
        }
        final int height = Integer.parseInt(size.group(1));
        final int width = Integer.parseInt(size.group(2));
        return new ScreenSize(
                width == 0 ? DEFAULT.width : Math.max(MIN_WIDTH, width),
                height == 0 ? DEFAULT.height : Math.max(MIN_HEIGHT, height));
    }
}
