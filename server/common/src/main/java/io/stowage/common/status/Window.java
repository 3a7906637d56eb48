package io.stowage.common.status;

import io.stowage.client.blocking.internal.BalanceStatus;
import io.stowage.common.text.Json;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time window in which balance may run.
 *
 * @param endMinute the minute of the day at which it closes; if equal to the start, the window lasts 24 hours.
 * @param days the days on which it opens, as a bit mask with Monday lowest; 0 for all days.
 * @param offsetMinutes the offset from UTC.
 */
public record Window(int startMinute, int endMinute, int days, int offsetMinutes) {
    public static final Window ALWAYS = new Window(0, 0, 0, 0);
    public static final int MINUTES_PER_HOUR = 60;
    public static final int MINUTES_PER_DAY = 24 * MINUTES_PER_HOUR;

    private static final int SECONDS_PER_MINUTE = 60;

    public static Window of(final BalanceStatus status) {
        return new Window(status.startMinute(), status.endMinute(), status.days(), status.offsetMinutes());
    }

    boolean isAlways() {
        return startMinute == endMinute && days == 0;
    }

    /**
     * Returns a window with the same clock times and days, and the UTC offset that the time zone has at {@code now}. A
     * window that is always open stays in UTC.
     */
    public Window in(final ZoneId zone, final Instant now) {
        return isAlways()
                ? ALWAYS
                : new Window(
                        startMinute, endMinute, days, minutes(zone.getRules().getOffset(now)));
    }

    /** Formats the window, as in {@code Sat,Sun 22:00-06:00 UTC+01:00}. {@code ParsedWindow} parses this format. */
    public String text() {
        if (isAlways()) {
            return "always";
        }
        return (days == 0 ? "" : String.join(",", dayNames()) + ' ') + hours(0) + ' ' + offset(offsetMinutes);
    }

    /** Returns a warning about how the zone's next daylight saving change shifts the window; empty if it does not. */
    public String summerTime(final ZoneId zone, final Instant now) {
        final ZoneOffsetTransition change = zone.getRules().nextTransition(now);
        if (change == null || isAlways()) {
            return "";
        }
        return "the server keeps " + offset(offsetMinutes) + ", and does not follow summer time. From "
                + change.getDateTimeAfter().toLocalDate() + " on this window is "
                + hours(minutes(change.getOffsetAfter()) - offsetMinutes) + " in " + zone + ": set it again then";
    }

    public Map<String, @Nullable Object> json() {
        return Json.with("always", isAlways())
                .with("startMinute", startMinute)
                .with("endMinute", endMinute)
                .with("days", dayNames())
                .with("offsetMinutes", offsetMinutes)
                .with("text", text());
    }

    public static int bit(final DayOfWeek day) {
        return 1 << (day.getValue() - 1);
    }

    private List<String> dayNames() {
        return Stream.of(DayOfWeek.values())
                .filter(day -> days == 0 || (days & bit(day)) != 0)
                .map(day -> day.name().charAt(0) + day.name().substring(1, 3).toLowerCase(Locale.ROOT))
                .toList();
    }

    private String hours(final int laterMinutes) {
        final int end = Math.floorMod(endMinute + laterMinutes, MINUTES_PER_DAY);
        return clock(Math.floorMod(startMinute + laterMinutes, MINUTES_PER_DAY))
                + '-'
                + clock(end == 0 ? MINUTES_PER_DAY : end);
    }

    private static String offset(final int minutes) {
        return minutes == 0 ? "UTC" : "UTC" + (minutes < 0 ? '-' : '+') + clock(Math.abs(minutes));
    }

    private static String clock(final int minute) {
        return String.format(Locale.ROOT, "%02d:%02d", minute / MINUTES_PER_HOUR, minute % MINUTES_PER_HOUR);
    }

    private static int minutes(final ZoneOffset offset) {
        return offset.getTotalSeconds() / SECONDS_PER_MINUTE;
    }
}
