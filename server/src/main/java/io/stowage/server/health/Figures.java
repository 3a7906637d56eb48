package io.stowage.server.health;

import io.stowage.client.ResultText;
import io.stowage.codecs.wire.HostPort;
import java.util.Locale;

/** Formats sizes, counts, durations and addresses for display. */
public class Figures {
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long MINUTES_PER_HOUR = 60;
    private static final long HOURS_PER_DAY = 24;

    /** Allows the command line to add formats in a subclass. */
    protected Figures() {}

    /** Formats a size, such as {@code 1.5 TiB}. */
    public static String bytes(final long bytes) {
        return ResultText.ofBytes(bytes);
    }

    /** Formats a count, such as {@code 1,234,567}. */
    public static String count(final long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /**
     * Formats a count with its noun, such as {@code 1 chunk} or {@code 1,234 chunks}.
     *
     * @param one the singular noun; the plural adds an s.
     */
    public static String count(final long value, final String one) {
        return count(value) + ' ' + one + (value == 1 ? "" : "s");
    }

    /** Formats a percentage, such as {@code 12.5 %}. Returns a dash if the whole is 0. */
    public static String percent(final long part, final long whole) {
        return whole <= 0 ? "-" : String.format(Locale.ROOT, "%.1f %%", 100.0 * part / whole);
    }

    /** Formats a duration, such as {@code 12 s}, {@code 3 min 20 s} or {@code 2 d 4 h}. */
    public static String duration(final long ms) {
        final long seconds = Math.max(0, ms) / MILLIS_PER_SECOND;
        final long minutes = seconds / SECONDS_PER_MINUTE;
        final long hours = minutes / MINUTES_PER_HOUR;
        if (minutes == 0) {
            return seconds + " s";
        }
        if (hours == 0) {
            return minutes + " min " + seconds % SECONDS_PER_MINUTE + " s";
        }
        if (hours < HOURS_PER_DAY) {
            return hours + " h " + minutes % MINUTES_PER_HOUR + " min";
        }
        return hours / HOURS_PER_DAY + " d " + hours % HOURS_PER_DAY + " h";
    }

    /** Formats a short duration, such as {@code 0.4 ms} or {@code 3.0 s}. */
    public static String micros(final long micros) {
        return micros < 1_000_000
                ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3)
                : String.format(Locale.ROOT, "%.1f s", micros / 1e6);
    }

    /** Formats an IP address and port, such as {@code 10.0.0.4:10201} or {@code [fd00::4]:10201}. */
    public static String address(final String ip, final int port) {
        return new HostPort(ip, port).toString();
    }

    /**
     * Formats the time until an expiry, such as {@code expires in 3 d 2 h}, or {@code expired 5 s ago} if it is
     * negative.
     */
    public static String expiry(final long leftMs) {
        return leftMs < 0 ? "expired " + duration(-leftMs) + " ago" : "expires in " + duration(leftMs);
    }
}
