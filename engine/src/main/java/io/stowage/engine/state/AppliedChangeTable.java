package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores hashes of each extent manager's latest applied report corrections and space releases, to detect duplicates.
 * Rows match those of the extent manager table, and are created on first write. Row layout, by byte offset:
 *
 * <pre>
 *  0  number of commands recorded so far
 *  8  ring buffer of the latest 16 hashes, 8 bytes each
 * </pre>
 */
public final class AppliedChangeTable extends RowTable {
    /**
     * The command hashes kept per extent manager to detect duplicates: the most report corrections and releases that a
     * client may have in flight.
     */
    public static final int REMEMBERED = 16;

    private static final int COUNT = 0;
    private static final int FINGERPRINTS = COUNT + Long.BYTES;
    private static final int STRIDE = FINGERPRINTS + REMEMBERED * Long.BYTES;

    /** Row length by feature level. The table was added at level 2. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /** Allocates the table for up to {@code capacity} extent managers. */
    public AppliedChangeTable(final TableMemory memory, final int capacity) {
        super(memory, "takenChanges", ROW_LENGTHS, capacity);
    }

    public boolean has(final int em, final long fingerprint) {
        if (em >= highWater()) {
            return false;
        }
        final int fingerprints = offset(em) + FINGERPRINTS;
        for (int i = 0; i < REMEMBERED; i++) {
            if (buffer.getLong(fingerprints + i * Long.BYTES) == fingerprint) {
                return true;
            }
        }
        return false;
    }

    public void add(final int em, final long fingerprint) {
        while (em >= highWater()) {
            allocateRow();
        }
        final int row = offset(em);
        final long count = buffer.getLong(row + COUNT);
        buffer.putLong(row + FINGERPRINTS + (int) (count % REMEMBERED) * Long.BYTES, fingerprint);
        buffer.putLong(row + COUNT, count + 1);
    }

    /** Forgets the hashes used to detect a removed extent manager's duplicate commands. */
    public void clearRow(final int em) {
        if (em < highWater()) {
            buffer.setMemory(offset(em), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed extent managers, so that at most {@code ems} remain. */
    public void trimTo(final int ems) {
        while (highWater() > ems) {
            dropLast();
        }
    }
}
