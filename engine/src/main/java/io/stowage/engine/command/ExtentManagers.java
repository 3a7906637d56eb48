package io.stowage.engine.command;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.table.RowTable;

/**
 * Identifies the extent manager that sent a command, and refuses commands from before its latest restart, session or
 * space report.
 */
public final class ExtentManagers {
    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final Replies replies;

    public ExtentManagers(final ClusterTable cluster, final ExtentManagerTable ems, final Replies replies) {
        this.cluster = cluster;
        this.ems = ems;
        this.replies = replies;
    }

    /**
     * Returns the table row of the extent manager that sent the command. Sends a refusal and returns
     * {@link RowTable#NONE} if it is unknown, has since restarted or opened a newer session, or has not connected yet
     * on this session. A command on an older session either arrived late, or comes from a second process with the same
     * incarnation (restart counter).
     */
    public int identify(final CommandContext command) {
        final long incarnation = command.header().incarnation();
        final int em = ems.findById((int) command.header().sender());
        if (em == RowTable.NONE) {
            replies.send(
                    command,
                    ResultCode.UNKNOWN_EM,
                    Reason.NONE,
                    0,
                    command.header().sender());
            return RowTable.NONE;
        }
        if (incarnation < ems.incarnation(em)) {
            replies.send(command, ResultCode.FENCED, Reason.INCARNATION_TOO_OLD, ems.incarnation(em), incarnation);
            return RowTable.NONE;
        }
        return isSuperseded(command, em) || isUnconnected(command, em) ? RowTable.NONE : em;
    }

    /**
     * Sends a refusal and returns true if the extent manager must connect first: it sent the command itself, with a
     * session or incarnation (restart counter) newer than that of its recorded connection. False if no session is
     * recorded.
     *
     * <p>It may have been removed and then connected on another session, even by an older incarnation. The sender would
     * then release space that no longer exists, at the expense of newer reservations.
     */
    private boolean isUnconnected(final CommandContext command, final int em) {
        final long connected = ems.session(em);
        final boolean isAnother =
                command.header().incarnation() > ems.incarnation(em) || command.sessionId() > connected;
        final boolean unconnected = isFromOwnSession(command) && connected != 0 && isAnother;
        if (unconnected) {
            replies.send(command, ResultCode.UNKNOWN_EM, Reason.NONE, connected, command.sessionId());
        }
        return unconnected;
    }

    public boolean isSuperseded(final CommandContext command, final int em) {
        final boolean superseded = isFromOwnSession(command)
                && command.header().incarnation() == ems.incarnation(em)
                && command.sessionId() < ems.session(em);
        if (superseded) {
            replies.send(command, ResultCode.FENCED, Reason.SESSION_SUPERSEDED, ems.session(em), command.sessionId());
        }
        return superseded;
    }

    /**
     * Returns whether a client in the extent manager role sent the command, rather than the server or an operator
     * acting on its behalf.
     */
    private static boolean isFromOwnSession(final CommandContext command) {
        return command.sessionId() != 0 && command.header().role() == Role.EXTENT_MANAGER;
    }

    /**
     * Updates the extent manager's restart counter and last-seen time after one of its commands took effect. If it sent
     * the command itself, also stores the session, so that older sessions are refused.
     */
    public void markSeen(final CommandContext command, final int em) {
        ems.incarnation(em, command.header().incarnation());
        ems.lastSeenMs(em, command.timestampMs());
        if (cluster.level() >= FeatureLevel.V0_3) {
            ems.aliveAtMs(em, command.timestampMs() - cluster.pausedMs());
        }
        if (isFromOwnSession(command)) {
            ems.session(em, command.sessionId());
        }
    }

    /** Forgets each extent manager's session ID after a server restart, because session IDs may be reused. */
    public void clearSessions() {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                ems.session(em, 0);
            }
        }
    }

    /**
     * Returns true if {@code version}, the extent manager's report counter in a request, is positive and not below that
     * of its last space report. Otherwise sends a refusal and returns false.
     */
    public boolean acceptsVersion(final CommandContext command, final int em, final long version) {
        if (version < 1) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, version);
            return false;
        }
        if (version < ems.lastVersion(em)) {
            replies.send(command, ResultCode.STALE_VERSION, Reason.VERSION_BELOW_REPORT, ems.lastVersion(em), version);
            return false;
        }
        return true;
    }
}
