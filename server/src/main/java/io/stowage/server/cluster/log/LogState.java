package io.stowage.server.cluster.log;

import io.stowage.server.lifecycle.ServerException;

/**
 * The state of a member's replicated log at startup.
 *
 * @param lastTerm the last leadership term in the log; {@link #NO_TERM} if there is none.
 * @param end the position at which the log ends.
 * @param cause why the log is not intact, for messages.
 * @param awaitsRepair whether the log counts as incomplete only so that it is replaced. It has every acknowledged entry.
 */
public record LogState(Condition condition, long lastTerm, long end, String cause, boolean awaitsRepair) {
    public static final long NO_TERM = -1;

    /** The message for a log that awaits a repair. */
    public static final String REPAIR_CAUSE = "its stored data is damaged";

    /** How far a member's log can be trusted. Members exchange the ordinals, so the order is fixed. */
    public enum Condition {
        /** The log has every entry that the member acknowledged. */
        INTACT,
        /** The log is consistent, but may lack its newest entries. */
        INCOMPLETE,
        /** The member had a log, but cannot continue with it. */
        UNUSABLE,
        /** The member is new, or its directory was wiped. */
        EMPTY
    }

    public LogState(final Condition condition, final long lastTerm, final long end, final String cause) {
        this(condition, lastTerm, end, cause, false);
    }

    static LogState awaitingRepair(final long lastTerm, final long end) {
        return new LogState(Condition.INCOMPLETE, lastTerm, end, REPAIR_CAUSE, true);
    }

    /** Returns the failure with which a member stops after it has marked its log as unusable. */
    public static ServerException cannotCatchUp(final String cause) {
        return new ServerException("this member cannot catch up, because " + cause
                + "; start it again, and it fetches the state from the leader");
    }

    public static LogState unusable(final String cause) {
        return new LogState(Condition.UNUSABLE, NO_TERM, 0, cause);
    }
}
