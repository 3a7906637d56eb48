package io.stowage.planner.inventory;

import io.stowage.common.text.Text;
import io.stowage.common.text.UserInput;
import io.stowage.engine.state.Limits;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How data is protected: by replicas, or by an erasure code.
 *
 * @param dataSegments k of an erasure code; 1 for replicas.
 * @param segments     replicas, or k + m.
 */
public record Redundancy(int dataSegments, int segments) {
    /** Three replicas, the default of most systems. */
    public static final Redundancy DEFAULT = new Redundancy(1, 3);

    private static final Pattern SYNTAX =
            Pattern.compile("(\\d{1,2})(?:\\s*\\+\\s*(\\d{1,2})|\\s*[xX]|\\s*replicas?)?");

    /**
     * Parses a replica count such as {@code 3}, or an erasure code such as {@code 4+2}.
     *
     * @throws IllegalArgumentException if the text is neither; the message explains the syntax.
     */
    public static Redundancy parse(final String text) {
        final Matcher matcher = SYNTAX.matcher(UserInput.value(text));
        if (matcher.matches()) {
            final int first = Integer.parseInt(matcher.group(1));
            final Redundancy read = matcher.group(2) == null
                    ? new Redundancy(1, first)
                    : new Redundancy(first, first + Integer.parseInt(matcher.group(2)));
            if (first > 0 && read.segments <= Limits.MAX_SEGMENTS_PER_EXTENT) {
                return read;
            }
        }
        throw new IllegalArgumentException("write replicas like 3, or an erasure code like 4+2; at most "
                + Limits.MAX_SEGMENTS_PER_EXTENT + " in all");
    }

    /** Returns how many segments of an extent can be lost without losing its data. */
    public int tolerated() {
        return segments - dataSegments;
    }

    /** Converts raw bytes on disk to bytes of user data. */
    public long netBytes(final long rawBytes) {
        return rawBytes / segments * dataSegments;
    }

    @Override
    public String toString() {
        return dataSegments == 1
                ? Text.count(segments, "replica")
                : "erasure code " + dataSegments + '+' + (segments - dataSegments);
    }
}
