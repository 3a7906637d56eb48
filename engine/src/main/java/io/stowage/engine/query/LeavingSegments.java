package io.stowage.engine.query;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.EmsReplyEncoder;
import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.ReservationTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Counts each extent manager's segments and reservations on LOST or REMOVING chunks. It counts on demand, to keep
 * reports cheap.
 */
final class LeavingSegments {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final SpaceRowTable rows;
    private final ReservationTable reservations;
    private final int[] leaving;
    private int leavingCount;
    private long onLost;
    private long onRemoving;
    private long reserved;

    LeavingSegments(final Tables tables) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        ems = tables.ems;
        rows = tables.spaceRows;
        reservations = tables.reservations;
        leaving = new int[chunks.capacity()];
    }

    /** Collects the LOST and REMOVING chunks. Call it once before a series of calls to {@link #encode}. */
    void scan() {
        leavingCount = 0;
        if (cluster.count(Count.LOST) + cluster.count(Count.REMOVING) > 0) {
            for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
                if (chunks.isUsed(chunk) && isLeaving(chunk)) {
                    leaving[leavingCount++] = chunk;
                }
            }
        }
    }

    void encode(final EmsReplyEncoder.RowsEncoder reply, final int em) {
        onLost = onRemoving = reserved = 0;
        if (leavingCount > 0) {
            countReported(em);
            countReserved(em);
        }
        reply.segmentsOnLost(onLost).segmentsOnRemoving(onRemoving).reservedOnLeaving(reserved);
    }

    /**
     * Adds up the segments that the extent manager has reported on LOST or REMOVING chunks. Looks up those chunks or
     * scans its whole report, whichever is cheaper, so that one lost disk causes no long scan in a large cluster.
     */
    private void countReported(final int em) {
        if (leavingCount * SpaceClass.COUNT < ems.spaceRows(em)) {
            for (int i = 0; i < leavingCount; i++) {
                for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
                    add(rows.find(em, leaving[i], spaceClass));
                }
            }
        } else {
            for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
                add(row);
            }
        }
    }

    private void add(final int row) {
        if (row == RowTable.NONE || !isLeaving(rows.chunk(row))) {
            return;
        }
        if (chunks.health(rows.chunk(row)) == Health.LOST.value()) {
            onLost += rows.segments(row);
        } else {
            onRemoving += rows.segments(row);
        }
        reserved += (long) rows.rxSegments(row) + rows.prefetchedSegments(row);
    }

    private void countReserved(final int em) {
        for (int slot = 0; slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
            for (int row = ems.firstReservation(em, slot); row != RowTable.NONE; row = reservations.next(row)) {
                if (isLeaving(reservations.chunk(row))) {
                    reserved += (long) reservations.segments(row) + reservations.rxSegments(row);
                }
            }
        }
    }

    private boolean isLeaving(final int chunk) {
        return chunks.health(chunk) == Health.LOST.value() || chunks.adminState(chunk) == AdminState.REMOVING.value();
    }
}
