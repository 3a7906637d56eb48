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
    static final ScreenSize USUAL = new ScreenSize(80, 24);

    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([0-9]{1,4}) ([0-9]{1,4})\\s*");
    private static final int LEAST_WIDTH = 40;
    private static final int LEAST_HEIGHT = 10;

    /**
     * Queries the current size of this process's terminal. It is not cached, because the user may resize the window.
     */
    static ScreenSize ofTerminal() {
        try {
            final Process asked = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return asked.waitFor(1, TimeUnit.SECONDS)
                        ? read(new String(asked.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        : USUAL;
            } finally {
                asked.destroy();
            }
        } catch (final IOException noTerminal) {
            return USUAL;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return USUAL;
        }
    }

    /** Parses the output of {@code stty size}, which is {@code 0 0} for a terminal without a size. */
    static ScreenSize read(final String rowsAndColumns) {
        final Matcher size = ROWS_AND_COLUMNS.matcher(rowsAndColumns);
        if (!size.matches()) {
            return USUAL;
        }
        final int height = Integer.parseInt(size.group(1));
        final int width = Integer.parseInt(size.group(2));
        return new ScreenSize(
                width == 0 ? USUAL.width : Math.max(LEAST_WIDTH, width),
                height == 0 ? USUAL.height : Math.max(LEAST_HEIGHT, height));
    }
}
