package io.stowage.engine.space;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableBuffer;

/**
 * Compares the segments in a restarted extent manager's received report with its totals, chunk by chunk. It sums over the
 * space classes, because a segment may change its class. It changes no state.
 */
final class ReportComparison {
    /** The numbers of segments that are gathered for each chunk. */
    private enum Count {
        /** Stored, according to the totals. */
        COUNTED,
        /** Granted to the previous process for new extents. It may or may not have stored them. */
        INHERITED_GRANTS,
        /** Granted to the previous process as the destinations of copies. */
        INHERITED_COPIES,
        /** Stored, according to the report. */
        REPORTED,
        /** Granted since the restart, less those that the report shows as prefetched or as running copies. */
        NEW_GRANTS
    }

    private static final int STRIDE = Count.values().length * Long.BYTES;

    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final SpaceRowTable totals;
    private final ReservationTable reservations;
    private final OpenReportTable reports;
    private final StagedRowTable staged;
    private final TableBuffer counts;

    ReportComparison(final Tables tables) {
        chunks = tables.chunks;
        ems = tables.ems;
        totals = tables.spaceRows;
        reservations = tables.reservations;
        reports = tables.openReports;
        staged = tables.stagedRows;
        counts = tables.memory.allocate((long) chunks.capacity() * STRIDE);
    }

    /** Gathers the figures for the other methods. */
    void compare(final int em) {
        counts.setMemory(0, chunks.highWater() * STRIDE, (byte) 0);
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = totals.next(row)) {
            add(totals.chunk(row), Count.COUNTED, totals.segments(row));
            add(totals.chunk(row), Count.INHERITED_GRANTS, totals.prefetchedSegments(row));
            add(totals.chunk(row), Count.INHERITED_COPIES, totals.rxSegments(row));
        }
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            // A report has only the effects of the versions below its own.
            if (ems.version(em, slot) < reports.version(em)) {
                addReservations(em, slot);
            }
        }
        for (int row = reports.firstStaged(em); row != RowTable.NONE; row = staged.next(row)) {
            final long notStored = (long) staged.rxSegments(row) + staged.prefetchedSegments(row);
            add(staged.chunk(row), Count.REPORTED, staged.segments(row));
            add(staged.chunk(row), Count.NEW_GRANTS, -notStored);
        }
    }

    private void addReservations(final int em, final int slot) {
        final boolean isInherited = ems.isInherited(em, slot);
        for (int row = ems.firstReservation(em, slot); row != RowTable.NONE; row = reservations.next(row)) {
            final int chunk = reservations.chunk(row);
            add(chunk, isInherited ? Count.INHERITED_GRANTS : Count.NEW_GRANTS, reservations.segments(row));
            add(chunk, isInherited ? Count.INHERITED_COPIES : Count.NEW_GRANTS, reservations.rxSegments(row));
        }
    }

    /** Returns how many of the chunk's counted segments the report lacks. */
    long lost(final int chunk) {
        return Math.max(0, -growth(chunk));
    }

    /** Returns how many segments the report has on the chunk that neither the totals nor any grant explain. */
    long gained(final int chunk) {
        return Math.max(0, growth(chunk) - get(chunk, Count.INHERITED_GRANTS) - get(chunk, Count.INHERITED_COPIES));
    }

    /** Returns how many segments the table had at the restart. */
    long kept() {
        long kept = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            kept += atRestart(chunk);
        }
        return kept;
    }

    /** Returns how many of the previous process's copies have arrived. Each explains a loss on the chunk that it left. */
    long moved() {
        long moved = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            moved += Math.clamp(growth(chunk), 0, get(chunk, Count.INHERITED_COPIES));
        }
        return moved;
    }

    private long growth(final int chunk) {
        return atRestart(chunk) - get(chunk, Count.COUNTED);
    }

    /** Leaves out the grants since the restart: a process with an empty table soon allocates as much as it has lost. */
    private long atRestart(final int chunk) {
        return Math.max(0, get(chunk, Count.REPORTED) - Math.max(0, get(chunk, Count.NEW_GRANTS)));
    }

    private long get(final int chunk, final Count count) {
        return counts.getLong(offset(chunk, count));
    }

    private void add(final int chunk, final Count count, final long segments) {
        counts.putLong(offset(chunk, count), get(chunk, count) + segments);
    }

    private static int offset(final int chunk, final Count count) {
        return chunk * STRIDE + count.ordinal() * Long.BYTES;
    }
}
