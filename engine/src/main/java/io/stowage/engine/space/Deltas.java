package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceRowTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Validates a {@link DeltaBatch} against the reported space rows, and applies it. */
public final class Deltas {
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;
    private final SpaceRowTable rows;
    private final Settlement settlement;

    public Deltas(final Tables tables, final Settlement settlement) {
        ems = tables.ems;
        chunks = tables.chunks;
        rows = tables.spaceRows;
        this.settlement = settlement;
    }

    /**
     * Checks that each change, in order, keeps the extent manager's reported totals consistent and within range, and
     * that the table has space for new rows. Otherwise it records an error in the batch. The changes are applied and
     * then undone, because a batch may name a row more than once.
     */
    void check(final int em, final DeltaBatch batch) {
        int tried = 0;
        int created = 0;
        while (tried < batch.size() && batch.fault() == Reason.NONE) {
            final int row = rows.find(em, batch.chunk(tried), batch.spaceClass(tried));
            created += row == RowTable.NONE ? 1 : 0;
            if (isValid(row, batch, tried)) {
                shift(row, batch, tried, 1);
                tried++;
            } else {
                batch.fault(Reason.NEGATIVE_RESULT, row == RowTable.NONE ? 0 : rows.bytes(row), batch.bytes(tried));
            }
        }
        for (int i = tried - 1; i >= 0; i--) {
            shift(rows.find(em, batch.chunk(i), batch.spaceClass(i)), batch, i, -1);
        }
        if (batch.fault() == Reason.NONE && rows.count() + created > rows.limit()) {
            batch.fault(Reason.LIMIT_REACHED, rows.limit(), rows.count());
        }
    }

    private boolean isValid(final int row, final DeltaBatch batch, final int i) {
        final boolean known = row != RowTable.NONE;
        final long bytes = batch.bytes(i) + (known ? rows.bytes(row) : 0);
        final long rxBytes = batch.rxBytes(i) + (known ? rows.rxBytes(row) : 0);
        final long segments = (long) batch.segments(i) + (known ? rows.segments(row) : 0);
        final long rxSegments = (long) batch.rxSegments(i) + (known ? rows.rxSegments(row) : 0);
        return isValid(bytes, segments) && isValid(rxBytes, rxSegments);
    }

    private static boolean isValid(final long bytes, final long segments) {
        return bytes >= 0
                && bytes <= Limits.MAX_BYTES
                && segments >= 0
                && segments <= ReportCommands.MAX_SEGMENTS_PER_ROW
                && segments == 0 == (bytes == 0);
    }

    private void shift(final int row, final DeltaBatch batch, final int i, final int sign) {
        if (row != RowTable.NONE) {
            rows.setCounts(
                    row,
                    rows.bytes(row) + sign * batch.bytes(i),
                    rows.rxBytes(row) + sign * batch.rxBytes(i),
                    rows.segments(row) + sign * batch.segments(i),
                    rows.rxSegments(row) + sign * batch.rxSegments(i));
        }
    }

    /**
     * Applies a batch of corrections that has passed {@link #check} to the extent manager's reported totals and to the
     * chunks' space counters.
     */
    void apply(final int em, final DeltaBatch batch) {
        for (int i = 0; i < batch.size(); i++) {
            final int chunk = batch.chunk(i);
            final int row = rows.findOrCreate(ems, em, chunk, batch.spaceClass(i));
            final boolean wasInForce = rows.hasCounts(row);
            shift(row, batch, i, 1);
            final boolean isInForce = rows.hasCounts(row);
            settlement.settle(
                    chunk, batch.spaceClass(i), batch.bytes(i), batch.rxBytes(i), Math.max(0, -batch.rxBytes(i)));
            chunks.addSegments(
                    chunk, SpaceClass.tier(batch.spaceClass(i)), (long) batch.segments(i) + batch.rxSegments(i));
            ems.reportedBytes(em, ems.reportedBytes(em) + batch.bytes(i) + batch.rxBytes(i));
            if (wasInForce != isInForce) {
                ems.spaceRows(em, ems.spaceRows(em) + (isInForce ? 1 : -1));
                chunks.addSpaceRows(chunk, isInForce ? 1 : -1);
            }
            if (!isInForce) {
                rows.remove(ems, row);
            }
        }
    }
}
