package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Decides which incoming space report to evict when the staging table is full, from feature level 2 on. While it is not
 * full, reports use as many rows as they need.
 *
 * <p>The report that began last is refused, but keeps its queue position for the retry, so the first one always
 * completes. A report open for longer than {@link #TURN_MS} is evicted first and loses its position. A client that
 * never finishes thus delays each other client only once, for that long.
 */
final class ReportQueue {
    /** The longest that a report may block others. A hundred thousand rows take about a second. */
    static final long TURN_MS = 10_000;

    private final ExtentManagerTable ems;
    private final StagedRowTable staged;
    private final OpenReportTable open;

    ReportQueue(final Tables tables) {
        ems = tables.ems;
        staged = tables.stagedRows;
        open = tables.openReports;
    }

    /**
     * Records a space report's start time and puts it at the back of the queue, from where reports are evicted when the
     * staging table is full. An extent manager that still has a position from an earlier attempt keeps it.
     */
    void begin(final CommandContext command, final int em) {
        open.begunAtMs(em, command.timestampMs());
        if (open.queuePosition(em) == 0) {
            open.queuePosition(em, command.position());
        }
    }

    /**
     * Ensures that one staging row is free, evicting a report if necessary.
     *
     * @param em the row of the extent manager whose report needs it.
     * @return false if that report itself was evicted.
     */
    boolean ensureFreeRow(final int em, final long nowMs) {
        if (!staged.isFull()) {
            return true;
        }
        int last = em;
        for (int other = 0; other < ems.highWater(); other++) {
            if (open.firstStaged(other) != RowTable.NONE && isBehind(other, last, nowMs)) {
                last = other;
            }
        }
        final boolean canNeverFit = last == em && open.rows(em) == staged.limit();
        if (canNeverFit || isExpired(last, nowMs)) {
            open.queuePosition(last, 0);
        }
        open.fault(last, Reason.LIMIT_REACHED.value(), staged.limit(), staged.count());
        staged.discard(open, last);
        return last != em;
    }

    private boolean isBehind(final int em, final int other, final long nowMs) {
        final boolean isExpired = isExpired(em, nowMs);
        return isExpired == isExpired(other, nowMs) ? open.queuePosition(em) > open.queuePosition(other) : isExpired;
    }

    /**
     * Returns whether a report has lost its priority: it has already failed, has exceeded {@link #TURN_MS}, or the
     * clock was set back to before its start.
     */
    private boolean isExpired(final int em, final long nowMs) {
        final long sinceMs = nowMs - open.begunAtMs(em);
        return open.faultReason(em) != 0 || sinceMs < 0 || sinceMs > TURN_MS;
    }
}
