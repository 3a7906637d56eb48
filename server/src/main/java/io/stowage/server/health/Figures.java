package io.stowage.server.health;

import io.stowage.client.ResultText;
import io.stowage.codecs.wire.HostPort;
import java.util.Locale;

/** Sizes, counts, times and addresses as people read them. */
public class Figures {
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long MINUTES_PER_HOUR = 60;
    private static final long HOURS_PER_DAY = 24;

    /** For the command line, which has more of them. */
    protected Figures() {}

    /** A size: as in {@code 1.5 TiB}. */
    public static String bytes(final long bytes) {
        return ResultText.ofBytes(bytes);
    }

    /** A count: as in {@code 1,234,567}. */
    public static String count(final long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /**
     * A count of things.
     *
     * @param one what one of them is called; an s makes more of them.
     * @return as in {@code 1 chunk} or {@code 1,234 chunks}.
     */
    public static String count(final long value, final String one) {
        return count(value) + ' ' + one + (value == 1 ? "" : "s");
    }

    /**
     * A share.
     *
     * @param whole may be 0.
     * @return as in {@code 12.5 %}; a dash for a share of nothing.
     */
    public static String percent(final long part, final long whole) {
        return whole <= 0 ? "-" : String.format(Locale.ROOT, "%.1f %%", 100.0 * part / whole);
    }

    /**
     * How long something lasts.
     *
     * @param ms milliseconds.
     * @return as in {@code 12 s}, {@code 3 min 20 s} or {@code 2 d 4 h}.
     */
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

    /** A short time, as in {@code 0.4 ms} or {@code 3.0 s}. */
    public static String micros(final long micros) {
        return micros < 1_000_000
                ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3)
                : String.format(Locale.ROOT, "%.1f s", micros / 1e6);
    }

    /**
     * An address with its port.
     *
     * @param ip of version 4 or 6.
     * @return as in {@code 10.0.0.4:10201} or {@code [fd00::4]:10201}.
     */
    public static String address(final String ip, final int port) {
        return new HostPort(ip, port).toString();
    }

    /** As in {@code expires in 3 d 2 h}, or for a negative time {@code expired 5 s ago}. */
    public static String expiry(final long leftMs) {
        return leftMs < 0 ? "expired " + duration(-leftMs) + " ago" : "expires in " + duration(leftMs);
    }
}
