package io.stowage.engine.extentmanager;

import io.stowage.codecs.AcceptLossDecoder;
import io.stowage.codecs.AcceptTableDecoder;
import io.stowage.codecs.CheckTableDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TableCheck;
import io.stowage.codecs.TableState;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.AcceptanceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.ShortfallTable;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.RowTable;
import java.util.BitSet;

/**
 * Records the identity of each extent manager's table, and refuses a table that is not the recorded one or a successor
 * of it. A refusal changes no state, so that it cannot disturb a running extent manager with the same ID.
 */
public final class TableCommands {
    private final ExtentManagerTable ems;
    private final AcceptanceTable acceptances;
    private final ShortfallTable shortfalls;
    private final ChunkTable chunks;
    private final SpaceRowTable spaceRows;
    private final ReservationTable reservations;
    private final Troubles faults;
    private final ExtentManagers senders;
    private final Replies replies;
    private final BitSet unlisted;
    private final CheckTableDecoder check = new CheckTableDecoder();
    private final AcceptTableDecoder accept = new AcceptTableDecoder();
    private final AcceptLossDecoder acceptLoss = new AcceptLossDecoder();

    // The claim of the current command.
    private int emId;
    private TableState state = TableState.NONE;
    private int tableSender;
    private long tableId;
    private long version;

    public TableCommands(final Tables tables, final ExtentManagers senders, final Replies replies) {
        ems = tables.ems;
        acceptances = tables.acceptances;
        shortfalls = tables.shortfalls;
        chunks = tables.chunks;
        spaceRows = tables.spaceRows;
        reservations = tables.reservations;
        faults = tables.faults;
        this.senders = senders;
        this.replies = replies;
        unlisted = new BitSet(chunks.capacity());
    }

    /** Returns whether a connecting extent manager may use its table, and otherwise sends a refusal. */
    boolean admits(final CommandContext command, final ConnectEmDecoder connect) {
        return readClaim(
                        command,
                        connect.tableStateRaw(),
                        connect.tableSender(),
                        connect.tableId(),
                        connect.tableVersion())
                && (isAccepted() || passes(command, verdict(ems.findById(emId))));
    }

    /** Returns whether the table that {@link #admits} has just admitted is the recorded one, or a successor of it. */
    boolean isProven(final int em) {
        return state == TableState.IDENTIFIED
                && tableId == ems.metadata(em, Metadata.TABLE_ID)
                && verdict(em) == Reason.NONE;
    }

    /** Drops a restored record that the admitted table replaces. The client must not take it as proof of being the newest. */
    void dropRestoredRecord(final int em) {
        if (state == TableState.IDENTIFIED
                && verdict(em) == Reason.NONE
                && ems.metadata(em, Metadata.IS_RESTORED) != 0) {
            ems.metadata(em, Metadata.TABLE_ID, 0);
            ems.metadata(em, Metadata.TABLE_VERSION, 0);
        }
    }

    /** Records the table that {@link #admits} has just admitted, unless it needed an operator's acceptance. */
    void onConnected(final int em) {
        if (state == TableState.IDENTIFIED && verdict(em) == Reason.NONE) {
            store(em);
        } else if (state != TableState.NONE) {
            ems.metadata(em, Metadata.IS_RESTORED, 0);
        }
    }

    /** Checks a table without changing anything, or records its new version. */
    public void check(final CommandContext command) {
        check.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final TableCheck mode = check.mode();
        if (mode == TableCheck.SBE_UNKNOWN || mode == TableCheck.NULL_VAL) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, check.modeRaw());
        } else if (readClaim(command, check.tableStateRaw(), check.tableSender(), check.tableId(), check.tableVersion())
                && (mode == TableCheck.CHECK ? wouldAdmit(command) : advance(command, mode == TableCheck.START))) {
            replies.send(command, ResultCode.OK);
        }
    }

    private boolean wouldAdmit(final CommandContext command) {
        final int em = ems.findById(emId);
        return isAccepted()
                || passes(
                        command, state == TableState.EMPTY && isUnverified(em) ? Reason.TABLE_UNVERIFIED : verdict(em));
    }

    private boolean advance(final CommandContext command, final boolean isStart) {
        final int em = senders.identify(command);
        if (em == RowTable.NONE) {
            return false;
        }
        if (command.header().incarnation() != ems.incarnation(em)) {
            // After a server restart no session is recorded, so a newer incarnation gets here without ConnectEm.
            replies.send(
                    command,
                    ResultCode.UNKNOWN_EM,
                    Reason.NONE,
                    0,
                    command.header().sender());
            return false;
        }
        if (state != TableState.IDENTIFIED) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, TableState.IDENTIFIED.value(), state.value());
            return false;
        }
        if (!passes(command, verdict(em))) {
            return false;
        }
        store(em);
        senders.markSeen(command, em);
        if (isStart) {
            clearAcceptanceAndRefusal(emId);
        }
        return true;
    }

    /** Stores or withdraws an operator's acceptance of a table. */
    public void accept(final CommandContext command) {
        accept.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int id = (int) accept.em();
        final long accepted = accept.tableVersion();
        if (id == 0 || accepted < 0) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, Math.min(accepted, 0));
        } else if (accepted == 0) {
            acceptances.remove(id);
            replies.send(command, ResultCode.OK);
        } else if (acceptances.put(id, accepted)) {
            replies.send(command, ResultCode.OK);
        } else {
            replies.send(command, ResultCode.BUSY, Reason.LIMIT_REACHED, acceptances.capacity(), acceptances.count());
        }
    }

    /**
     * Gives up the segments that an incomplete table lacks. The command must name their number, so that it cannot also
     * accept a loss that happened after the operator looked.
     */
    public void acceptLoss(final CommandContext command) {
        acceptLoss.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = ems.findById((int) acceptLoss.em());
        if (em == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_EM, Reason.NONE, 0, acceptLoss.em());
            return;
        }
        final long missing = shortfalls.missingSegments(em);
        if (acceptLoss.segments() != missing) {
            replies.send(command, ResultCode.CONFLICT, Reason.LOSS_DIFFERS, missing, acceptLoss.segments());
            return;
        }
        shortfalls.clearExtentManager(em);
        replies.send(command, ResultCode.OK);
    }

    /** Relaxes the records of a restored backup, and drops its acceptances, which may have been used since. */
    public void onRestore() {
        acceptances.wipe();
        for (int em = 0; em < ems.highWater(); em++) {
            if (recordedVersion(em) != 0) {
                ems.metadata(em, Metadata.IS_RESTORED, 1);
            }
        }
    }

    void clearAcceptanceAndRefusal(final int id) {
        acceptances.remove(id);
        faults.settle(TroubleKind.TABLE_REFUSED, id);
    }

    /** Keeps a claim for the other methods. Sends a refusal and returns false if it is malformed. */
    private boolean readClaim(
            final CommandContext command, final short rawState, final long sender, final long id, final long claimed) {
        emId = (int) command.header().sender();
        state = rawState == TableState.NULL_VAL.value() ? TableState.NONE : TableState.get(rawState);
        tableSender = (int) sender;
        tableId = id;
        version = claimed;
        if (state == TableState.SBE_UNKNOWN) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, rawState);
            return false;
        }
        if (emId == 0
                || (state != TableState.NONE && version < 1)
                || (state == TableState.IDENTIFIED && tableId == 0)) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_VALUE, 1, Math.min(version, 0));
            return false;
        }
        return true;
    }

    private boolean isAccepted() {
        return state == TableState.NONE || version == acceptances.version(emId);
    }

    /** Returns why the claim must be refused, or NONE. It disregards an operator's acceptance. */
    private Reason verdict(final int em) {
        final long recorded = recordedVersion(em);
        if (state == TableState.IDENTIFIED && tableSender != emId) {
            return Reason.TABLE_FOREIGN;
        } else if (state == TableState.EMPTY_WITH_SEGMENTS) {
            return Reason.TABLE_EMPTY;
        } else if (recorded == 0 || state == TableState.EMPTY) {
            return Reason.NONE;
        } else if (state == TableState.UNMARKED) {
            return Reason.TABLE_OUTDATED;
        } else if (tableId != ems.metadata(em, Metadata.TABLE_ID)) {
            return ems.metadata(em, Metadata.IS_RESTORED) != 0 ? Reason.NONE : Reason.TABLE_DIFFERENT;
        }
        // A table is saved before its version is recorded, so it may be ahead.
        return version == recorded || TableVersions.changes(version) > TableVersions.changes(recorded)
                ? Reason.NONE
                : Reason.TABLE_OUTDATED;
    }

    /** Returns whether the extent manager has segments, and possibly none of their chunks was listed. */
    private boolean isUnverified(final int em) {
        final long total = check.silentChunks();
        if (em == RowTable.NONE || total == 0) {
            return false;
        }
        final CheckTableDecoder.SilentDecoder silent = check.silent();
        final boolean isTruncated = silent.count() < total;
        unlisted.clear();
        while (silent.hasNext()) {
            final int chunk = chunks.findById((int) silent.next().chunk());
            if (chunk != RowTable.NONE) {
                unlisted.set(chunk);
            }
        }
        boolean hasSegments = false;
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = spaceRows.next(row)) {
            // An empty disk proves nothing if it was only reserved for prefetched placements or incoming copies.
            if (spaceRows.segments(row) > 0) {
                if (!isTruncated && !unlisted.get(spaceRows.chunk(row))) {
                    return false;
                }
                hasSegments = true;
            }
        }
        return hasSegments || hasOnlyUnlistedReservations(em, isTruncated);
    }

    /** Covers an extent manager that wrote its first extents after its last report. */
    private boolean hasOnlyUnlistedReservations(final int em, final boolean isTruncated) {
        boolean hasReservations = false;
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            for (int row = ems.firstReservation(em, slot); row != RowTable.NONE; row = reservations.next(row)) {
                if (!isTruncated && !unlisted.get(reservations.chunk(row))) {
                    return false;
                }
                hasReservations = true;
            }
        }
        return hasReservations;
    }

    /** Returns true if there is no reason for a refusal. Otherwise sends the refusal, and lists it for operators. */
    private boolean passes(final CommandContext command, final Reason reason) {
        if (reason != Reason.NONE) {
            final Troubles.Trouble fault = faults.note(TroubleKind.TABLE_REFUSED, emId, command.timestampMs());
            fault.reason = reason;
            fault.expected = recordedVersion(ems.findById(emId));
            fault.found = version;
            replies.send(command, ResultCode.FENCED, reason, fault.expected, version);
        }
        return reason == Reason.NONE;
    }

    private long recordedVersion(final int em) {
        return em == RowTable.NONE ? 0 : ems.metadata(em, Metadata.TABLE_VERSION);
    }

    private void store(final int em) {
        ems.metadata(em, Metadata.TABLE_ID, tableId);
        ems.metadata(em, Metadata.TABLE_VERSION, version);
        ems.metadata(em, Metadata.IS_RESTORED, 0);
    }
}
