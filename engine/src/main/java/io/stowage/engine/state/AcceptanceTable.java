package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the extent tables that operators have accepted, by extent manager ID, because the extent manager need not be
 * registered. Row layout, by byte offset:
 *
 * <pre>
 *  0  table version
 *  8  extent manager ID; 0 in a free row
 * 12  zeros
 * </pre>
 */
public final class AcceptanceTable extends RowTable {
    private static final int VERSION = 0;
    private static final int EM_ID = VERSION + Long.BYTES;
    private static final int STRIDE = EM_ID + Long.BYTES;

    /** Row length by feature level. The table was added at level 6. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, STRIDE};

    public AcceptanceTable(final TableMemory memory) {
        super(memory, "acceptances", ROW_LENGTHS, Limits.MAX_EXTENT_MANAGERS);
    }

    /** Returns the accepted table version of an extent manager, or 0. */
    public long version(final int emId) {
        final int row = find(emId);
        return row == NONE ? 0 : buffer.getLong(offset(row) + VERSION);
    }

    /** Adds or replaces an acceptance. Returns false if the table is full. */
    public boolean put(final int emId, final long version) {
        remove(emId);
        final int row = allocateRow();
        if (row != NONE) {
            buffer.putLong(offset(row) + VERSION, version);
            buffer.putInt(offset(row) + EM_ID, emId);
        }
        return row != NONE;
    }

    public void remove(final int emId) {
        final int row = find(emId);
        if (row != NONE) {
            freeRow(row);
        }
    }

    private int find(final int emId) {
        for (int row = 0; row < highWater() && emId != 0; row++) {
            if (buffer.getInt(offset(row) + EM_ID) == emId) {
                return row;
            }
        }
        return NONE;
    }
}
