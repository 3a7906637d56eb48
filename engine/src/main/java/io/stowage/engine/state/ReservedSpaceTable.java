package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the space counters that reservations change, for one tier of every chunk. They are separate from the other
 * counters so that a decision touches one cache line per chunk. Rows match those of the chunk table, and have 32 bytes
 * for NORMAL data, then 32 for PRIORITIZED. By byte offset:
 *
 * <pre>
 *   0 total allocated bytes      8 reserved thick bytes
 *  16 reserved thin bytes       24 reported thick bytes
 * </pre>
 */
public final class ReservedSpaceTable extends RowTable {
    /** The number of space counters ({@link Term}) stored here, which are those with the lowest numbers. */
    public static final int TERMS = Term.THICK + 1;

    private static final int ALLOCATED = 0;
    private static final int FIRST_TERM = ALLOCATED + Long.BYTES;
    private static final int PRIORITY_STRIDE = FIRST_TERM + TERMS * Long.BYTES;
    private static final int STRIDE = SpaceClass.PRIORITIES * PRIORITY_STRIDE;

    public ReservedSpaceTable(final TableMemory memory, final String name, final int capacity) {
        super(memory, name, STRIDE, capacity);
    }

    public int create() {
        return allocateRow();
    }

    public void remove(final int chunk) {
        freeRow(chunk);
    }

    public long allocated(final int chunk, final int priority) {
        return buffer.getLong(priorityOffset(chunk, priority) + ALLOCATED);
    }

    public long allocated(final int chunk) {
        return allocated(chunk, 0) + allocated(chunk, SpaceClass.PRIORITIZED);
    }

    public void addAllocated(final int chunk, final int priority, final long delta) {
        final int at = priorityOffset(chunk, priority) + ALLOCATED;
        buffer.putLong(at, buffer.getLong(at) + delta);
    }

    public long term(final int chunk, final int priority, final int term) {
        return buffer.getLong(termOffset(chunk, priority, term));
    }

    public long add(final int chunk, final int priority, final int term, final long delta) {
        final int at = termOffset(chunk, priority, term);
        final long value = buffer.getLong(at) + delta;
        buffer.putLong(at, value);
        return value;
    }

    private int priorityOffset(final int chunk, final int priority) {
        return offset(chunk) + priority * PRIORITY_STRIDE;
    }

    private int termOffset(final int chunk, final int priority, final int term) {
        return priorityOffset(chunk, priority) + FIRST_TERM + term * Long.BYTES;
    }
}
