package io.stowage.engine.state;

import io.stowage.codecs.Reason;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the progress of the space report being received from each extent manager. Rows match those of the extent
 * manager table. Row layout, by byte offset:
 *
 * <pre>
 *   0 report version, or 0 if none is open     8 session
 *  16 rows received                           20 reason of the first error
 *  24 checksum so far                         32 the error's expected value
 *  40 the error's actual value                48 first staged row + 1          52 zeros
 *  from feature level 2 on, to choose the report to evict when too many arrive:
 *  56 queue position, or 0                    64 start time, ms
 * </pre>
 *
 * This table and the staged rows are not part of the state hash, so a refused or discarded report does not affect it.
 */
public final class OpenReportTable extends RowTable {
    private static final int VERSION = 0;
    private static final int SESSION = VERSION + Long.BYTES;
    private static final int ROWS = SESSION + Long.BYTES;
    private static final int FAULT_REASON = ROWS + Integer.BYTES;
    private static final int CHECKSUM = FAULT_REASON + Integer.BYTES;
    private static final int FAULT_EXPECTED = CHECKSUM + Long.BYTES;
    private static final int FAULT_FOUND = FAULT_EXPECTED + Long.BYTES;
    private static final int FIRST_STAGED = FAULT_FOUND + Long.BYTES;
    private static final int QUEUE_POSITION = FIRST_STAGED + Long.BYTES;
    private static final int BEGUN_AT = QUEUE_POSITION + Long.BYTES;
    private static final int STRIDE = BEGUN_AT + Long.BYTES;
    private static final int[] ROW_LENGTHS = {QUEUE_POSITION, STRIDE};

    /** Allocates the table for up to {@code capacity} extent managers. */
    public OpenReportTable(final TableMemory memory, final int capacity) {
        super(memory, "openReports", ROW_LENGTHS, capacity);
        fill();
    }

    /** Keeps one row for each extent manager that the limit allows, so that snapshots do not depend on the capacity. */
    public void fill() {
        while (count() > limit()) {
            dropLast();
        }
        while (count() < Math.min(limit(), capacity())) {
            allocateRow();
        }
    }

    public long version(final int em) {
        return buffer.getLong(offset(em) + VERSION);
    }

    public long session(final int em) {
        return buffer.getLong(offset(em) + SESSION);
    }

    public int rows(final int em) {
        return buffer.getInt(offset(em) + ROWS);
    }

    public long checksum(final int em) {
        return buffer.getLong(offset(em) + CHECKSUM);
    }

    public int faultReason(final int em) {
        return buffer.getInt(offset(em) + FAULT_REASON);
    }

    public long faultExpected(final int em) {
        return buffer.getLong(offset(em) + FAULT_EXPECTED);
    }

    public long faultFound(final int em) {
        return buffer.getLong(offset(em) + FAULT_FOUND);
    }

    public int firstStaged(final int em) {
        return buffer.getInt(offset(em) + FIRST_STAGED) - 1;
    }

    public void firstStaged(final int em, final int stagedRow) {
        buffer.putInt(offset(em) + FIRST_STAGED, stagedRow + 1);
    }

    public void open(final int em, final long version, final long session) {
        buffer.putLong(offset(em) + VERSION, version);
        buffer.putLong(offset(em) + SESSION, session);
    }

    public void addRow(final int em, final long checksum) {
        final int offset = offset(em);
        buffer.putInt(offset + ROWS, buffer.getInt(offset + ROWS) + 1);
        buffer.putLong(offset + CHECKSUM, buffer.getLong(offset + CHECKSUM) + checksum);
    }

    /**
     * Stores an error for which the extent manager's partly received space report will be refused, unless one is
     * already stored. {@code expected} and {@code found} detail the {@code reason} code.
     */
    public void fault(final int em, final int reason, final long expected, final long found) {
        final int offset = offset(em);
        if (buffer.getInt(offset + FAULT_REASON) == 0) {
            buffer.putInt(offset + FAULT_REASON, reason);
            buffer.putLong(offset + FAULT_EXPECTED, expected);
            buffer.putLong(offset + FAULT_FOUND, found);
        }
    }

    /**
     * Returns the log position at which the extent manager joined the queue for buffer space for incoming space
     * reports, or 0 if it is not queued. A lower position has priority.
     */
    public long queuePosition(final int em) {
        return buffer.getLong(offset(em) + QUEUE_POSITION);
    }

    public void queuePosition(final int em, final long queuePosition) {
        buffer.putLong(offset(em) + QUEUE_POSITION, queuePosition);
    }

    public long begunAtMs(final int em) {
        return buffer.getLong(offset(em) + BEGUN_AT);
    }

    public void begunAtMs(final int em, final long timeMs) {
        buffer.putLong(offset(em) + BEGUN_AT, timeMs);
    }

    /**
     * Clears the progress of the space report being received from an extent manager, if any. If it was refused for lack
     * of buffer space, its queue position is kept for the retry.
     */
    public void close(final int em) {
        if (version(em) != 0) {
            final long queuePosition = faultReason(em) == Reason.LIMIT_REACHED.value() ? queuePosition(em) : 0;
            buffer.setMemory(offset(em), STRIDE, (byte) 0);
            queuePosition(em, queuePosition);
        }
    }
}
