package io.stowage.engine.state;

import io.stowage.codecs.Reason;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * The report that is arriving from each extent manager; a row has the number of its extent manager's row.
 *
 * <pre>
 *   0 version (0: none is open)      8 session
 *  16 rows       20 fault reason    24 checksum
 *  32 fault: expected               40 fault: found
 *  48 first staged row + 1          52 zeros
 *  from level 2 of the rules on, whose report gives way where too many arrive:
 *  56 place in the line (0: none)   64 time of the begin, ms
 * </pre>
 *
 * What is staged is no fact yet: this table and that of the staged rows are not part of the state hash, so that a report
 * that is refused or discarded leaves no trace in it.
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
    private static final int PLACE = FIRST_STAGED + Long.BYTES;
    private static final int BEGUN_AT = PLACE + Long.BYTES;
    private static final int STRIDE = BEGUN_AT + Long.BYTES;
    private static final int[] ROW_LENGTHS = {PLACE, STRIDE};

    /**
     * Takes the memory.
     *
     * @param capacity extent managers at most.
     */
    public OpenReportTable(final TableMemory memory, final int capacity) {
        super(memory, "openReports", ROW_LENGTHS, capacity);
        fill();
    }

    /** Has a row for each extent manager that there may be, also after rows were loaded that were saved with room for fewer. */
    public void fill() {
        while (!isFull()) {
            take();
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

    /** Notes the first fault: the report will be refused at its end. */
    public void fault(final int em, final int reason, final long expected, final long found) {
        final int offset = offset(em);
        if (buffer.getInt(offset + FAULT_REASON) == 0) {
            buffer.putInt(offset + FAULT_REASON, reason);
            buffer.putLong(offset + FAULT_EXPECTED, expected);
            buffer.putLong(offset + FAULT_FOUND, found);
        }
    }

    /** Where the extent manager stands in the line for rows: the lower, the earlier. */
    public long place(final int em) {
        return buffer.getLong(offset(em) + PLACE);
    }

    public void place(final int em, final long place) {
        buffer.putLong(offset(em) + PLACE, place);
    }

    public long begunAtMs(final int em) {
        return buffer.getLong(offset(em) + BEGUN_AT);
    }

    public void begunAtMs(final int em, final long timeMs) {
        buffer.putLong(offset(em) + BEGUN_AT, timeMs);
    }

    /** Forgets the report. Its place in the line stays if it was refused for want of room: the next one comes in its stead. */
    public void close(final int em) {
        if (version(em) != 0) {
            final long place = faultReason(em) == Reason.LIMIT_REACHED.value() ? place(em) : 0;
            buffer.setMemory(offset(em), STRIDE, (byte) 0);
            place(em, place);
        }
    }
}
