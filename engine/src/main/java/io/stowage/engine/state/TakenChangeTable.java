package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Marks of the newest deltas and give-backs that each extent manager's space was changed by; a row has the number of its extent manager's
 * row, and is there once that has sent one.
 *
 * <pre>
 *   0 how many there were    8 + n * 8 mark: the newest 16, each in the place of the one 16 before
 * </pre>
 */
public final class TakenChangeTable extends RowTable {
    /** As many as the client has under way at most. */
    public static final int REMEMBERED = 16;

    private static final int COUNT = 0;
    private static final int MARKS = COUNT + Long.BYTES;
    private static final int STRIDE = MARKS + REMEMBERED * Long.BYTES;

    /** The table came with the second level of the rules. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /**
     * Takes the memory.
     *
     * @param capacity extent managers at most.
     */
    public TakenChangeTable(final TableMemory memory, final int capacity) {
        super(memory, "takenChanges", ROW_LENGTHS, capacity);
    }

    public boolean has(final int em, final long mark) {
        if (em >= highWater()) {
            return false;
        }
        final int marks = offset(em) + MARKS;
        for (int i = 0; i < REMEMBERED; i++) {
            if (buffer.getLong(marks + i * Long.BYTES) == mark) {
                return true;
            }
        }
        return false;
    }

    public void add(final int em, final long mark) {
        while (em >= highWater()) {
            take();
        }
        final int row = offset(em);
        final long count = buffer.getLong(row + COUNT);
        buffer.putLong(row + MARKS + (int) (count % REMEMBERED) * Long.BYTES, mark);
        buffer.putLong(row + COUNT, count + 1);
    }

    /** An extent manager goes, and what it did with it. */
    public void forget(final int em) {
        if (em < highWater()) {
            buffer.setMemory(offset(em), STRIDE, (byte) 0);
        }
    }

    /**
     * Drops the rows of extent managers that are gone, at the end.
     *
     * @param ems rows of extent managers that there are.
     */
    public void trimTo(final int ems) {
        while (highWater() > ems) {
            dropLast();
        }
    }
}
