package io.stowage.tools.cli;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Size of a screen.
 *
 * @param width characters of a line.
 */
public record ScreenSize(int width, int height) {
    /** Lines of a page in a file. */
    public static final int PAGE = 60;

    /** Of a terminal that does not tell. */
    static final ScreenSize USUAL = new ScreenSize(80, 24);

    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([0-9]{1,4}) ([0-9]{1,4})\\s*");
    private static final int LEAST_WIDTH = 40;
    private static final int LEAST_HEIGHT = 10;

    /** Asks the terminal of this process, as it is now: a person may have changed it. */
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

    /** Reads what {@code stty size} prints; a terminal without a size says {@code 0 0}. */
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
