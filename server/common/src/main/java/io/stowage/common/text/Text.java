package io.stowage.common.text;

import io.stowage.server.health.Figures;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats and parses values for the command line. It extends the number formatting that health findings use. */
public final class Text extends Figures {
    private static final char NO_BREAK = '\u00A0';
    private static final Pattern UNIT = Pattern.compile("(\\d) (B|[KMGTPE]iB|%)");

    private Text() {}

    /**
     * Wraps text at spaces. The first line starts with {@code lead}, and later lines are indented by its length. A word
     * longer than a line is split.
     */
    public static String wrap(final String lead, final String text, final int width) {
        final int columns = width - lead.length();
        final StringBuilder lines = new StringBuilder(lead);
        // Keep a number and its unit on the same line.
        String rest = UNIT.matcher(text).replaceAll("$1" + NO_BREAK + "$2");
        while (DisplayWidth.of(rest) > columns) {
            final int end = Math.max(DisplayWidth.fitting(rest, columns), rest.offsetByCodePoints(0, 1));
            final int blank = rest.lastIndexOf(' ', end);
            lines.append(rest, 0, blank < 0 ? end : blank).append('\n').append(" ".repeat(lead.length()));
            rest = rest.substring(blank < 0 ? end : blank + 1);
        }
        return lines.append(rest).toString().replace(NO_BREAK, ' ');
    }

    /**
     * Parses a size such as {@code 256 MiB}, {@code 1g} or {@code 4096}, and returns it in bytes.
     *
     * @throws ToolException if the text is not a size.
     */
    public static long bytes(final String text) {
        try {
            return Quantity.SIZE.read(text);
        } catch (final IllegalArgumentException notASize) {
            throw new ToolException("'" + text + "' cannot be used: " + notASize.getMessage(), notASize);
        }
    }

    /**
     * Formats the time since an event, as in {@code 12 s ago}. Both arguments are epoch milliseconds; a {@code thenMs}
     * of 0 gives {@code never}.
     */
    public static String ago(final long thenMs, final long nowMs) {
        return thenMs == 0 ? "never" : duration(nowMs - thenMs) + " ago";
    }

    /** Formats a latency, as in {@code 85.0 us} or {@code 1.2 ms}. */
    public static String latency(final long ns) {
        if (ns < 1_000) {
            return ns + " ns";
        }
        if (ns < 1_000_000) {
            return String.format(Locale.ROOT, "%.1f us", ns / 1e3);
        }
        return ns < 1_000_000_000
                ? String.format(Locale.ROOT, "%.1f ms", ns / 1e6)
                : String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }

    /** Draws {@code part / whole} as a bar, such as {@code [####......]}. The bar is empty if {@code whole} is 0. */
    public static String bar(final long part, final long whole, final int width) {
        final int filled = whole <= 0 ? 0 : (int) Math.clamp(Math.round((double) width * part / whole), 0L, width);
        return '[' + "#".repeat(filled) + ".".repeat(width - filled) + ']';
    }
}
