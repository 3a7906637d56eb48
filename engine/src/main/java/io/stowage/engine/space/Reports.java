package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.engine.state.AppliedChangeTable;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.OpenReportTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.StagedRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;

/**
 * Applies full space reports: the received totals replace the extent manager's current ones, and the reservations that
 * the report covers are dropped. {@link Settlement} updates the chunks' space counters.
 */
public final class Reports implements Reservations.DropListener {
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceRowTable rows;
    private final StagedRowTable staged;
    private final OpenReportTable reports;
    private final AppliedChangeTable appliedChanges;
    private final Reservations reservations;
    private final Settlement settlement;
    private final Readiness readiness;
    private final ExtentWidths widths;
    private final RemovedThickBytes removedThick;

    public Reports(
            final Tables tables,
            final Reservations reservations,
            final Settlement settlement,
            final Readiness readiness,
            final ExtentWidths widths) {
        ems = tables.ems;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        rows = tables.spaceRows;
        staged = tables.stagedRows;
        reports = tables.openReports;
        appliedChanges = tables.appliedChanges;
        this.reservations = reservations;
        this.settlement = settlement;
        this.readiness = readiness;
        this.widths = widths;
        removedThick = new RemovedThickBytes(chunks.capacity());
    }

    /** Discards the extent manager's unfinished report, if any. */
    public void discard(final int em) {
        staged.discard(reports, em);
        reports.close(em);
    }

    /**
     * Discards the unfinished reports of a closed session.
     *
     * @param sessionId the session, or 0 for all.
     */
    public void discardOfSession(final long sessionId) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (reports.version(em) != 0 && (sessionId == 0 || reports.session(em) == sessionId)) {
                discard(em);
            }
        }
    }

    /** Fails all unfinished reports, because they may refer to the removed chunk. Their senders will retry. */
    public void chunkRemoved(final int chunkId) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (reports.version(em) != 0) {
                reports.fault(em, Reason.UNKNOWN_CHUNK_IN_ROW.value(), 0, chunkId);
            }
        }
    }

    /**
     * Returns whether the space row table has enough free rows for those that the extent manager's received report
     * would add. Rows that the report would remove do not count as free.
     */
    boolean hasRowsFor(final int em) {
        int created = 0;
        for (int row = reports.firstStaged(em); row != RowTable.NONE; row = staged.next(row)) {
            if (rows.find(em, staged.chunk(row), staged.spaceClass(row)) == RowTable.NONE) {
                created++;
            }
        }
        return rows.count() + created <= rows.limit();
    }

    /**
     * Atomically replaces the extent manager's space totals with those of the report just received, and drops its
     * reservations made under an earlier version, which the report covers. {@code reportedWidths} has bit w set if it
     * has extents of w segments.
     */
    void apply(final int em, final long reportedWidths) {
        final long version = reports.version(em);
        for (int row = reports.firstStaged(em); row != RowTable.NONE; row = staged.next(row)) {
            final int target = rows.findOrCreate(ems, em, staged.chunk(row), staged.spaceClass(row));
            rows.staged(target, row);
        }
        countRemovedThick(em);
        reservations.dropBelow(em, version, this);
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
            replace(row, rows.staged(row));
        }
        clearRemovedThick(em);
        int inForce = 0;
        long reportedBytes = 0;
        int row = ems.firstSpaceRow(em);
        while (row != RowTable.NONE) {
            final int next = rows.next(row);
            if (rows.hasCounts(row)) {
                inForce++;
                widths.markHeld(chunks.pool(rows.chunk(row)), SpaceClass.tier(rows.spaceClass(row)));
                reportedBytes += rows.bytes(row) + rows.rxBytes(row);
            } else {
                chunks.addSpaceRows(rows.chunk(row), -1);
                rows.remove(ems, row);
            }
            row = next;
        }
        ems.spaceRows(em, inForce);
        ems.reportedBytes(em, reportedBytes);
        widths.reported(em, version, reportedWidths);
        ems.lastVersion(em, version);
        readiness.clearOwedReport(em);
        discard(em);
    }

    /**
     * Notes a reservation that the report being applied covers in the row of reported totals for its chunk and space
     * class, for {@link #replace} to account for. If there is no such row, the chunk's space counters are updated at
     * once. {@code bytes} were reserved for new segments, and {@code rxBytes} for incoming copies.
     */
    @Override
    public void onDropped(final int em, final int chunk, final int spaceClass, final long bytes, final long rxBytes) {
        final int row = rows.find(em, chunk, spaceClass);
        if (!SpaceClass.isThin(spaceClass) && rows.find(em, chunk, SpaceClass.thinned(spaceClass)) != RowTable.NONE) {
            removedThick.add(chunk, spaceClass, bytes + rxBytes);
        }
        if (row == RowTable.NONE) {
            settlement.settle(chunk, spaceClass, 0, 0, bytes + rxBytes);
        } else {
            rows.addDropped(row, bytes, rxBytes);
        }
    }

    private void countRemovedThick(final int em) {
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
            if (!SpaceClass.isThin(rows.spaceClass(row))) {
                final int now = rows.staged(row);
                final long left = now == RowTable.NONE
                        ? 0
                        : staged.bytes(now) + staged.rxBytes(now) + staged.prefetchedBytes(now);
                final long before = rows.bytes(row) + rows.rxBytes(row) + rows.prefetchedBytes(row);
                removedThick.add(rows.chunk(row), rows.spaceClass(row), before - left);
            }
        }
    }

    private void clearRemovedThick(final int em) {
        for (int row = ems.firstSpaceRow(em); row != RowTable.NONE; row = rows.next(row)) {
            removedThick.clear(rows.chunk(row), rows.spaceClass(row));
        }
    }

    private void replace(final int row, final int stagedRow) {
        final boolean stays = stagedRow != RowTable.NONE;
        final long bytes = stays ? staged.bytes(stagedRow) : 0;
        final long rxBytes = stays ? staged.rxBytes(stagedRow) : 0;
        final int segments = stays ? staged.segments(stagedRow) : 0;
        final int rxSegments = stays ? staged.rxSegments(stagedRow) : 0;
        final long rxEnded = Math.max(0, rows.rxBytes(row) + rows.droppedRx(row) - rxBytes);
        final long prefetched = stays ? staged.prefetchedBytes(stagedRow) : 0;
        final long prefetchedGrowth = prefetched - rows.prefetchedBytes(row);
        final long madeThin = SpaceClass.isThin(rows.spaceClass(row))
                ? removedThick.madeThin(rows.chunk(row), rows.spaceClass(row), bytes)
                : 0;
        if (!rows.hasCounts(row)) {
            chunks.addSpaceRows(rows.chunk(row), 1);
        }
        chunks.addSegments(
                rows.chunk(row),
                SpaceClass.tier(rows.spaceClass(row)),
                (long) segments + rxSegments - rows.segments(row) - rows.rxSegments(row));
        settlement.settle(
                rows.chunk(row),
                rows.spaceClass(row),
                bytes - rows.bytes(row),
                rxBytes - rows.rxBytes(row),
                Math.max(0, rows.dropped(row) - prefetchedGrowth) + rxEnded + madeThin);
        settlement.prefetched(rows.chunk(row), rows.spaceClass(row), prefetchedGrowth);
        rows.prefetched(row, prefetched, stays ? staged.prefetchedSegments(stagedRow) : 0);
        rows.setCounts(row, bytes, rxBytes, segments, rxSegments);
        rows.localBytes(row, stays ? staged.localBytes(stagedRow) : 0);
        rows.clearDropped(row);
        rows.staged(row, RowTable.NONE);
    }

    /** Deletes an extent manager's reported rows, unfinished report and reservations. */
    public void removeAll(final int em) {
        discard(em);
        widths.removeAll(em);
        reports.queuePosition(em, 0);
        appliedChanges.clearRow(em);
        reservations.dropBelow(em, Long.MAX_VALUE, this);
        clearRemovedThick(em);
        int row = ems.firstSpaceRow(em);
        while (row != RowTable.NONE) {
            final int next = rows.next(row);
            replace(row, RowTable.NONE);
            chunks.addSpaceRows(rows.chunk(row), -1);
            rows.remove(ems, row);
            row = next;
        }
    }

    /** Checks the totals per chunk and extent manager against the space rows. */
    public void verify() {
        final long[] segments = new long[Math.max(1, chunks.highWater()) * SpaceClass.TIERS];
        final int[] spaceRows = new int[segments.length / SpaceClass.TIERS];
        final long[] nominal = new long[spaceRows.length * SpaceClass.COUNT];
        final long[] prefetched = new long[segments.length];
        int found = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            int inForce = 0;
            long bytes = 0;
            long prefetchedBytes = 0;
            for (int row = ems.isUsed(em) ? ems.firstSpaceRow(em) : RowTable.NONE;
                    row != RowTable.NONE;
                    row = rows.next(row)) {
                final int chunk = rows.chunk(row);
                segments[chunk * SpaceClass.TIERS + SpaceClass.tier(rows.spaceClass(row))] +=
                        (long) rows.segments(row) + rows.rxSegments(row);
                spaceRows[chunk]++;
                nominal[chunk * SpaceClass.COUNT + rows.spaceClass(row)] += rows.bytes(row);
                prefetched[chunk * SpaceClass.TIERS + SpaceClass.tier(rows.spaceClass(row))] +=
                        rows.prefetchedBytes(row);
                prefetchedBytes += rows.prefetchedBytes(row);
                inForce++;
                found++;
                bytes += rows.bytes(row) + rows.rxBytes(row);
                Invariant.check(rows.hasCounts(row), "no space row is empty");
                Invariant.check(rows.staged(row) == RowTable.NONE, "no space row is staged between commands");
            }
            if (ems.isUsed(em)) {
                Invariant.checkEquals(inForce, ems.spaceRows(em), "rows of an extent manager", em);
                Invariant.checkEquals(bytes, ems.reportedBytes(em), "reported bytes of an extent manager", em);
                Invariant.checkEquals(prefetchedBytes, rows.prefetchedBytesOf(em), "stock of an extent manager", em);
            }
        }
        Invariant.checkEquals(found, rows.count(), "space rows are all in a list", 0);
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                    Invariant.checkEquals(
                            segments[chunk * SpaceClass.TIERS + tier],
                            chunks.segments(chunk, tier),
                            "segments of a chunk",
                            chunk);
                    Invariant.checkEquals(
                            prefetched[chunk * SpaceClass.TIERS + tier],
                            space.term(chunk, tier, Term.PREFETCHED),
                            "prefetched bytes of a chunk",
                            chunk);
                }
                Invariant.checkEquals(spaceRows[chunk], chunks.spaceRows(chunk), "space rows of a chunk", chunk);
                verifyNominal(chunk, nominal);
            }
        }
    }

    private void verifyNominal(final int chunk, final long[] nominal) {
        for (int spaceClass = 0; spaceClass < SpaceClass.COUNT; spaceClass++) {
            final int term = SpaceClass.isThin(spaceClass) ? Term.THIN_NOMINAL : Term.THICK;
            Invariant.checkEquals(
                    nominal[chunk * SpaceClass.COUNT + spaceClass],
                    space.term(chunk, SpaceClass.tier(spaceClass), SpaceClass.priority(spaceClass), term),
                    "nominal bytes of the reports on a chunk",
                    chunk);
        }
    }
}
