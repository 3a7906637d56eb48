package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.TableMemory;
import java.util.Arrays;

/**
 * Stores the running repositions (segment copies), each of which holds a concurrency slot on its destination and on
 * every source that it reads. Each extent manager's rows are linked, with the newest (highest number) first. Row
 * layout, by byte offset:
 *
 * <pre>
 *   0 number of the copy      8 space version of the request
 *  16 extent manager row     20 destination chunk row
 *  24 next row + 1           28 previous row + 1
 *  32 number of sources      36 source chunk rows, 4 bytes each
 * 168 charged bytes         176 time of the charge, ms
 * </pre>
 */
public final class RepositionTable extends LinkedRowTable {
    private static final int NUMBER = 0;
    private static final int VERSION = NUMBER + Long.BYTES;
    private static final int EM = VERSION + Long.BYTES;
    private static final int DESTINATION = EM + Integer.BYTES;
    private static final int LINKS = DESTINATION + Integer.BYTES;
    private static final int SOURCE_COUNT = LINKS + LINKS_LENGTH;
    private static final int SOURCES = SOURCE_COUNT + Integer.BYTES;
    private static final int CHARGE = SOURCES + (Limits.MAX_SEGMENTS_PER_EXTENT + 1) * Integer.BYTES;
    private static final int CHARGED_AT = CHARGE + Long.BYTES;
    private static final int STRIDE = CHARGED_AT + Long.BYTES;

    /** Row length by feature level. The table was added at level 2, and the charge at level 8. */
    private static final int[] ROW_LENGTHS = {0, CHARGE, CHARGE, CHARGE, CHARGE, CHARGE, CHARGE, STRIDE};

    private final LongIndex byNumber;

    /** The number of running repositions per extent manager, derived from the rows. */
    private final int[] counts;

    /** A derived lower bound on the time of the oldest charge, which saves most scans for overdue copies. */
    private long noChargeBeforeMs = Long.MIN_VALUE;

    /** Allocates the table for up to {@code capacity} running segment copies and {@code ems} extent managers. */
    public RepositionTable(final TableMemory memory, final int capacity, final int ems) {
        super(memory, "repositions", ROW_LENGTHS, capacity, LINKS);
        byNumber = new LongIndex(memory, capacity);
        counts = new int[ems];
    }

    /** Returns the number of the extent manager's running segment copies. */
    public int countOf(final int em) {
        return counts[em];
    }

    public int find(final long number) {
        return byNumber.find(number);
    }

    /**
     * Creates and returns the row of a running segment copy, identified by {@code number} and granted under the extent
     * manager's report counter {@code version}. The caller then calls {@link #addSource} for each source, and
     * {@link #countSlots}.
     */
    public int create(
            final ExtentManagerTable ems, final int em, final long number, final long version, final int destination) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putLong(offset + NUMBER, number);
        buffer.putLong(offset + VERSION, version);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + DESTINATION, destination);
        link(row, ems.firstReposition(em));
        ems.firstReposition(em, row);
        byNumber.add(number, row);
        counts[em]++;
        return row;
    }

    /** Appends the chunk row {@code source} to the chunks that the segment copy in {@code row} reads. */
    public void addSource(final int row, final int source) {
        final int offset = offset(row);
        final int count = sourceCount(row);
        buffer.putInt(offset + SOURCES + count * Integer.BYTES, source);
        buffer.putInt(offset + SOURCE_COUNT, count + 1);
    }

    /** Records the bytes that the copy reads from each source, and the active time from which they count. */
    public void charge(final int row, final long bytesPerSource, final long activeMs) {
        buffer.putLong(offset(row) + CHARGE, bytesPerSource);
        buffer.putLong(offset(row) + CHARGED_AT, activeMs);
        noChargeBeforeMs = Math.min(noChargeBeforeMs, activeMs);
    }

    public void clearCharge(final int row) {
        buffer.putLong(offset(row) + CHARGE, 0);
    }

    /** Returns the bytes per source that count as in flight; 0 if the copy is overdue, or predates feature level 8. */
    public long chargedBytes(final int row) {
        return buffer.getLong(offset(row) + CHARGE);
    }

    public long chargedAtMs(final int row) {
        return buffer.getLong(offset(row) + CHARGED_AT);
    }

    /** Returns an active time before which no copy that still counts as in flight was charged. */
    public long noChargeBeforeMs() {
        return noChargeBeforeMs;
    }

    public void noChargeBeforeMs(final long activeMs) {
        noChargeBeforeMs = activeMs;
    }

    public void remove(final ExtentManagerTable ems, final int row) {
        if (unlink(row)) {
            ems.firstReposition(em(row), next(row));
        }
        byNumber.remove(number(row), row);
        counts[em(row)]--;
        freeRow(row);
    }

    /** Compacts the table by moving rows into gaps, and updates their links. */
    public void pack(final ExtentManagerTable ems) {
        pack(row -> {
            if (relink(row)) {
                ems.firstReposition(em(row), row);
            }
        });
    }

    /**
     * Rebuilds the index and the counts of running copies per extent manager. Also adds each copy to its chunks'
     * counts, which must have been cleared.
     */
    public void rebuildIndex(final ExtentManagerTable ems, final ChunkTable chunks) {
        byNumber.clear();
        Arrays.fill(counts, 0);
        noChargeBeforeMs = Long.MIN_VALUE;
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstReposition(em) : NONE; row != NONE; row = next(row)) {
                byNumber.add(number(row), row);
                countSlots(chunks, row, 1);
                counts[em]++;
            }
        }
    }

    /** Passes every running segment copy to the visitor, grouped by extent manager. */
    public void visit(final ExtentManagerTable ems, final ChunkTable chunks, final RepositionVisitor visitor) {
        for (int em = 0; em < ems.highWater(); em++) {
            for (int row = ems.isUsed(em) ? ems.firstReposition(em) : NONE; row != NONE; row = next(row)) {
                final int[] sources = new int[sourceCount(row)];
                for (int i = 0; i < sources.length; i++) {
                    sources[i] = chunks.id(source(row, i));
                }
                visitor.onReposition(ems.id(em), number(row), chunks.id(destination(row)), sources);
            }
        }
    }

    /** Adds {@code delta} to the count of running copies on this copy's destination and source chunks. */
    public void countSlots(final ChunkTable chunks, final int row, final int delta) {
        chunks.addSlots(destination(row), delta);
        for (int i = 0; i < sourceCount(row); i++) {
            chunks.addSlots(source(row, i), delta);
        }
    }

    public long number(final int row) {
        return buffer.getLong(offset(row) + NUMBER);
    }

    /** Returns the space version (the extent manager's report counter) under which the copy was granted. */
    public long version(final int row) {
        return buffer.getLong(offset(row) + VERSION);
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    public int destination(final int row) {
        return buffer.getInt(offset(row) + DESTINATION);
    }

    public int sourceCount(final int row) {
        return buffer.getInt(offset(row) + SOURCE_COUNT);
    }

    public int source(final int row, final int i) {
        return buffer.getInt(offset(row) + SOURCES + i * Integer.BYTES);
    }
}
