package io.stowage.system.history;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One request, as its client saw it. All clients share one clock.
 *
 * @param member the member that answered or, without an answer, that the request was sent to.
 * @param endNs when the answer arrived or the client gave up.
 * @param position the log position in the acknowledgement.
 */
public record Operation(
        String client, int member, long startNs, long endNs, Outcome outcome, long position, Action action) {
    /** The member of a backup, which may have come from a follower. */
    public static final int NO_MEMBER = -1;

    /** What the client knows about whether its request took effect. */
    public enum Outcome {
        /** The state machine executed the request. */
        ACKNOWLEDGED,
        /** The request was not sent, or the reply says that it had no effect. */
        REFUSED,
        /** The request was sent, and may or may not have taken effect. */
        ABANDONED
    }

    /** The request and, if it was acknowledged, its result. */
    public sealed interface Action {}

    /** A write that sets a register (a cluster setting used as a test variable) to a value that no other write uses. */
    public record Write(int register, long value) implements Action {}

    /** A read of all registers (the cluster settings used as test variables). */
    public record Read(List<Long> values) implements Action {}

    /** Reserves one segment on each of the listed chunks. The list is empty if there was no space. */
    public record Reserve(List<Integer> chunks) implements Action {}

    /** Releases everything that the client has reserved. */
    public record Release() implements Action {}

    /** Reads the number of allocated segments of each chunk. */
    public record Audit(Map<Integer, Long> segments) implements Action {}

    public boolean isAcknowledged() {
        return outcome == Outcome.ACKNOWLEDGED;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%.3f..%.3f %s member=%d %s position=%d %s",
                startNs / 1e9,
                endNs / 1e9,
                client,
                member,
                outcome,
                position,
                action);
    }
}
