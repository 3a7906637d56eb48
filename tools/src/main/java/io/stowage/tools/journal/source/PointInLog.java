package io.stowage.tools.journal.source;

import io.stowage.common.text.ToolException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A point in a journal, given as a log position or as a time. The unused component is {@code Long.MAX_VALUE}.
 *
 * @param position the last position that the point covers.
 * @param timestampMs the last time that it covers, in milliseconds since 1970.
 */
public record PointInLog(long position, long timestampMs) {
    /** The point after all entries. */
    public static final PointInLog END = new PointInLog(Long.MAX_VALUE, Long.MAX_VALUE);

    /** The point before the first entry. */
    public static final PointInLog START = new PointInLog(0, Long.MAX_VALUE);

    /** Returns whether an entry is at or before this point. */
    public boolean covers(final long entryPosition, final long entryTimestampMs) {
        return entryPosition <= position && entryTimestampMs <= timestampMs;
    }

    /**
     * Returns whether an entry is in a range that starts at this point: after its position, or at or after its time.
     */
    public boolean precedes(final long entryPosition, final long entryTimestampMs) {
        return position == Long.MAX_VALUE ? entryTimestampMs >= timestampMs : entryPosition > position;
    }

    /** Parses a log position, with or without thousands separators. */
    public static final class PositionConverter implements ITypeConverter<Long> {
        public PositionConverter() {}

        @Override
        public Long convert(final String text) {
            if (!isPosition(text)) {
                throw new TypeConversionException("'" + text + "' is not a position");
            }
            return position(text);
        }
    }

    private static boolean isPosition(final String text) {
        return text.matches("[0-9]{1,18}|[0-9]{1,3}(,[0-9]{3}){1,5}");
    }

    private static long position(final String text) {
        return Long.parseLong(text.replace(",", ""));
    }

    /** Parses a number as a log position, and anything else as a time. */
    public static final class Converter implements ITypeConverter<PointInLog> {
        public Converter() {}

        @Override
        public PointInLog convert(final String text) {
            if (isPosition(text)) {
                return new PointInLog(position(text), Long.MAX_VALUE);
            }
            return new PointInLog(Long.MAX_VALUE, time(text).toEpochMilli());
        }

        private static Instant time(final String text) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (final DateTimeException notATime) {
                throw new ToolException("'" + text + "' is neither a position nor a time; write a time like"
                        + " 2026-11-27T10:15:00Z or 2026-11-27T11:15:00.250+01:00");
            }
        }
    }
}
