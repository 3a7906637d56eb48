package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.RowTable;

/**
 * The steps common to all reservation commands: checking the sender and its space version (report counter), and
 * combining the items' results. The command's result is OK if everything was granted, PARTIAL if only some of it, or
 * else the first item's refusal.
 */
public final class ReservationSteps {
    private final Replies replies;
    private final ExtentManagers senders;
    private final ExtentManagerTable ems;
    private final Readiness readiness;
    private final Grant grant;
    private int em;
    private ResultCode result = ResultCode.OK;
    private Reason reason = Reason.NONE;
    private long expected;
    private long found;
    private boolean isAnyGranted;

    public ReservationSteps(
            final ExtentManagers senders,
            final ExtentManagerTable ems,
            final Readiness readiness,
            final Grant grant,
            final Replies replies) {
        this.senders = senders;
        this.ems = ems;
        this.readiness = readiness;
        this.grant = grant;
        this.replies = replies;
    }

    /**
     * Returns whether the sender may reserve: it is a connected extent manager, its report counter {@code version} is
     * not below that of its last space report, and no reports are awaited after a state loss or restore. Otherwise it
     * also sends a refusal.
     */
    boolean accepts(final CommandContext command, final long version) {
        em = senders.identify(command);
        return em != RowTable.NONE && senders.acceptsVersion(command, em, version) && readiness.accepts(command);
    }

    /**
     * Checks the item count, and prepares to record reservations under a space version (the sender's report counter).
     * On failure it sends a refusal and returns false.
     */
    boolean tryOpen(final CommandContext command, final long version, final int count) {
        if (count == 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.EMPTY, 1, 0);
            return false;
        }
        if (count > Limits.MAX_ITEMS_PER_REQUEST) {
            replies.send(command, ResultCode.MALFORMED, Reason.TOO_MANY_ITEMS, Limits.MAX_ITEMS_PER_REQUEST, count);
            return false;
        }
        final int slot = ems.openVersion(em, version, command.timestampMs());
        if (slot == RowTable.NONE) {
            replies.send(command, ResultCode.BUSY, Reason.VERSIONS_IN_FLIGHT, Limits.VERSIONS_IN_FLIGHT, version);
            return false;
        }
        grant.open(em, slot);
        result = ResultCode.OK;
        reason = Reason.NONE;
        expected = 0;
        found = 0;
        isAnyGranted = false;
        return true;
    }

    /**
     * Merges an item's result into the command's: notes whether anything was granted, and keeps the first result that
     * is not OK.
     */
    void count(final ReservationItem item) {
        isAnyGranted |= item.result() == ResultCode.OK || item.result() == ResultCode.PARTIAL;
        if (result == ResultCode.OK) {
            result = item.result();
            reason = item.reason();
            expected = item.expected();
            found = item.found();
        }
    }

    /**
     * Writes the command's overall result to the reply header: OK if everything was granted, PARTIAL if only some of
     * it, or else the first item's refusal.
     */
    void encode(final ReplyHeaderEncoder header, final CommandContext command) {
        final boolean isPartial = result != ResultCode.OK && isAnyGranted;
        Replies.fill(header, command, isPartial ? ResultCode.PARTIAL : result, reason);
    }

    /**
     * Returns the row of the extent manager that sent the command last passed to {@link #accepts}, or
     * {@link RowTable#NONE} if it was not identified.
     */
    int em() {
        return em;
    }

    long expected() {
        return expected;
    }

    long found() {
        return found;
    }

    /** Writes the pending grants to the tables. Call it after replying, so that the sender does not wait for this. */
    void end(final CommandContext command) {
        grant.close();
        if (isAnyGranted) {
            readiness.onGrant();
        }
        senders.markSeen(command, em);
    }
}
