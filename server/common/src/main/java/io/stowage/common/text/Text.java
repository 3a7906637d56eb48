package io.stowage.common.text;

import io.stowage.server.health.Figures;
import java.util.Locale;
import java.util.regex.Pattern;

/** The figures of findings, and those that only the command line writes or reads. */
public final class Text extends Figures {
    private static final char NO_BREAK = '\u00A0';
    private static final Pattern UNIT = Pattern.compile("(\\d) (B|[KMGTPE]iB|%)");

    private Text() {}

    /** Breaks a line at spaces, the lines after the first under the first word behind the lead. A word that no line holds is cut. */
    public static String wrap(final String lead, final String text, final int width) {
        final int room = width - lead.length();
        final StringBuilder lines = new StringBuilder(lead);
        // A figure and its unit stay together.
        String rest = UNIT.matcher(text).replaceAll("$1" + NO_BREAK + "$2");
        while (DisplayWidth.of(rest) > room) {
            final int end = Math.max(DisplayWidth.fitting(rest, room), rest.offsetByCodePoints(0, 1));
            final int blank = rest.lastIndexOf(' ', end);
            lines.append(rest, 0, blank < 0 ? end : blank).append('\n').append(" ".repeat(lead.length()));
            rest = rest.substring(blank < 0 ? end : blank + 1);
        }
        return lines.append(rest).toString().replace(NO_BREAK, ' ');
    }

    /**
     * A size that a person wrote.
     *
     * @param text as in {@code 256 MiB}, {@code 1g} or {@code 4096}.
     * @return bytes.
     * @throws ToolException if it is none.
     */
    public static long bytes(final String text) {
        try {
            return Quantity.SIZE.read(text);
        } catch (final IllegalArgumentException notASize) {
            throw new ToolException("'" + text + "' cannot be used: " + notASize.getMessage(), notASize);
        }
    }

    /**
     * How long ago something was.
     *
     * @param thenMs milliseconds since 1970; 0: never.
     * @param nowMs  milliseconds since 1970.
     * @return as in {@code 12 s ago}, or {@code never}.
     */
    public static String ago(final long thenMs, final long nowMs) {
        return thenMs == 0 ? "never" : duration(nowMs - thenMs) + " ago";
    }

    /**
     * A latency.
     *
     * @param ns nanoseconds.
     * @return as in {@code 85 us} or {@code 1.2 ms}.
     */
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

    /**
     * A bar that shows a share.
     *
     * @param whole may be 0.
     * @return as in {@code [####......]}.
     */
    public static String bar(final long part, final long whole, final int width) {
        final int filled = whole <= 0 ? 0 : (int) Math.clamp(Math.round((double) width * part / whole), 0L, width);
        return '[' + "#".repeat(filled) + ".".repeat(width - filled) + ']';
    }
}
