package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the rows of space reports that are still being received, linked per extent manager. Rx values count incoming
 * copies. Row layout, by byte offset:
 *
 * <pre>
 *   0 next row + 1     4 extent manager row     8 chunk row    12 space class, packed with the {@link LocalBytes}
 *  16 bytes           24 rx bytes              32 segments     36 rx segments
 *  from feature level 4 on:
 *  40 prefetched bytes                         48 prefetched segments
 * </pre>
 */
public final class StagedRowTable extends RowTable {
    private static final int NEXT = 0;
    private static final int EM = NEXT + Integer.BYTES;
    private static final int CHUNK = EM + Integer.BYTES;
    private static final int CLASS = CHUNK + Integer.BYTES;
    private static final int BYTES = CLASS + Integer.BYTES;
    private static final int RX_BYTES = BYTES + Long.BYTES;
    private static final int SEGMENTS = RX_BYTES + Long.BYTES;
    private static final int RX_SEGMENTS = SEGMENTS + Integer.BYTES;
    private static final int PREFETCHED_BYTES = RX_SEGMENTS + Integer.BYTES;
    private static final int PREFETCHED_SEGMENTS = PREFETCHED_BYTES + Long.BYTES;
    private static final int[] ROW_LENGTHS = {
        PREFETCHED_BYTES, PREFETCHED_BYTES, PREFETCHED_BYTES, PREFETCHED_SEGMENTS + Long.BYTES
    };

    private final SpaceIndex byKey;

    /** Allocates the table for up to {@code capacity} rows. */
    public StagedRowTable(final TableMemory memory, final int capacity) {
        super(memory, "stagedRows", ROW_LENGTHS, capacity);
        byKey = new SpaceIndex(memory, capacity);
    }

    public boolean contains(final int em, final int chunk, final int spaceClass) {
        return byKey.find(SpaceRowTable.key(em, chunk, spaceClass)) != NONE;
    }

    public int add(
            final OpenReportTable reports,
            final int em,
            final int chunk,
            final int spaceClass,
            final long bytes,
            final long rxBytes,
            final int segments,
            final int rxSegments) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + NEXT, reports.firstStaged(em) + 1);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + CHUNK, chunk);
        buffer.putInt(offset + CLASS, spaceClass);
        buffer.putLong(offset + BYTES, bytes);
        buffer.putLong(offset + RX_BYTES, rxBytes);
        buffer.putInt(offset + SEGMENTS, segments);
        buffer.putInt(offset + RX_SEGMENTS, rxSegments);
        reports.firstStaged(em, row);
        byKey.add(SpaceRowTable.key(em, chunk, spaceClass), row);
        return row;
    }

    public void discard(final OpenReportTable reports, final int em) {
        int row = reports.firstStaged(em);
        while (row != NONE) {
            final int next = next(row);
            byKey.remove(SpaceRowTable.key(em, chunk(row), spaceClass(row)));
            freeRow(row);
            row = next;
        }
        reports.firstStaged(em, NONE);
    }

    public void rebuildIndex(final OpenReportTable reports) {
        byKey.clear();
        for (int em = 0; em < reports.highWater(); em++) {
            for (int row = reports.firstStaged(em); row != NONE; row = next(row)) {
                byKey.add(SpaceRowTable.key(em, chunk(row), spaceClass(row)), row);
            }
        }
    }

    public int next(final int row) {
        return buffer.getInt(offset(row) + NEXT) - 1;
    }

    public int chunk(final int row) {
        return buffer.getInt(offset(row) + CHUNK);
    }

    public int spaceClass(final int row) {
        return LocalBytes.spaceClass(buffer.getInt(offset(row) + CLASS));
    }

    /**
     * Returns the part of the row's bytes that is in replicas on the node where their volume is attached, rounded up to
     * whole MiB.
     */
    public long localBytes(final int row) {
        return LocalBytes.bytes(buffer.getInt(offset(row) + CLASS));
    }

    public void localBytes(final int row, final long bytes) {
        buffer.putInt(offset(row) + CLASS, LocalBytes.pack(spaceClass(row), bytes));
    }

    public long prefetchedBytes(final int row) {
        return buffer.getLong(offset(row) + PREFETCHED_BYTES);
    }

    public int prefetchedSegments(final int row) {
        return buffer.getInt(offset(row) + PREFETCHED_SEGMENTS);
    }

    public void prefetched(final int row, final long bytes, final int segments) {
        buffer.putLong(offset(row) + PREFETCHED_BYTES, bytes);
        buffer.putInt(offset(row) + PREFETCHED_SEGMENTS, segments);
    }

    public long bytes(final int row) {
        return buffer.getLong(offset(row) + BYTES);
    }

    public long rxBytes(final int row) {
        return buffer.getLong(offset(row) + RX_BYTES);
    }

    public int segments(final int row) {
        return buffer.getInt(offset(row) + SEGMENTS);
    }

    public int rxSegments(final int row) {
        return buffer.getInt(offset(row) + RX_SEGMENTS);
    }
}
