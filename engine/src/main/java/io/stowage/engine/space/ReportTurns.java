package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Whose report gives way where the rows of all that are arriving do not fit. While there is room, anybody takes as much as it needs. Then the one that began
 * last is refused, and keeps its place in the line for its next try; so the first one always gets done, however many begin at once. A report that was begun
 * longer ago than {@link #TURN_MS} gives way to all others and loses its place: whoever never ends one holds each of the others up once, for that long.
 *
 * <p>In force from level 2 of the rules on.
 */
final class ReportTurns {
    /** For how long a report may keep others waiting: a hundred thousand rows take about a second. */
    static final long TURN_MS = 10_000;

    private final ExtentManagerTable ems;
    private final StagedRowTable staged;
    private final OpenReportTable open;

    ReportTurns(final Tables tables) {
        ems = tables.ems;
        staged = tables.stagedRows;
        open = tables.openReports;
    }

    /** A report begins: at the end of the line, unless the one before was refused for want of room. */
    void begin(final CommandContext command, final int em) {
        open.begunAtMs(em, command.timestampMs());
        if (open.place(em) == 0) {
            open.place(em, command.position());
        }
    }

    /**
     * Makes room for one more row.
     *
     * @param em row of the extent manager whose report needs it.
     * @return false if its own report had to give way.
     */
    boolean makeRoom(final int em, final long nowMs) {
        if (!staged.isFull()) {
            return true;
        }
        int last = em;
        for (int other = 0; other < ems.highWater(); other++) {
            if (open.firstStaged(other) != RowTable.NONE && isBehind(other, last, nowMs)) {
                last = other;
            }
        }
        final boolean fitsNever = last == em && open.rows(em) == staged.capacity();
        if (fitsNever || isOver(last, nowMs)) {
            open.place(last, 0);
        }
        open.fault(last, Reason.LIMIT_REACHED.value(), staged.capacity(), staged.count());
        staged.discard(open, last);
        return last != em;
    }

    private boolean isBehind(final int em, final int other, final long nowMs) {
        final boolean isOver = isOver(em, nowMs);
        return isOver == isOver(other, nowMs) ? open.place(em) > open.place(other) : isOver;
    }

    /** Whether a report is refused anyway, or had its time; so it is too where the clock was set back behind its begin. */
    private boolean isOver(final int em, final long nowMs) {
        final long sinceMs = nowMs - open.begunAtMs(em);
        return open.faultReason(em) != 0 || sinceMs < 0 || sinceMs > TURN_MS;
    }
}
