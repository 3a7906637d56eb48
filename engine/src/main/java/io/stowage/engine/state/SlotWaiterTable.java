package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each chunk's queue of extent managers waiting to run a copy on it, most urgent first. Rows match those of the
 * chunk table, and are created on first write. A row has eight 4-byte entries, which are zero if unused:
 *
 * <pre>
 *  high 16 bits   extent manager row + 1
 *  low 16 bits    urgency
 * </pre>
 */
public final class SlotWaiterTable extends RowTable {
    /** The queue's capacity. An extent manager that does not fit retries later without a notification. */
    private static final int MAX_WAITERS = 8;

    private static final int ENTRY_LENGTH = Integer.BYTES;
    private static final int STRIDE = MAX_WAITERS * ENTRY_LENGTH;

    /** Row length by feature level. The table was added at level 2. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /** Allocates the table for up to {@code capacity} chunks. */
    public SlotWaiterTable(final TableMemory memory, final int capacity) {
        super(memory, "slotWaiters", ROW_LENGTHS, capacity);
    }

    /**
     * Queues an extent manager to wait for permission to run a copy on the chunk. One that is already queued only has
     * its urgency raised. In a full queue it displaces the last waiter if that is less urgent, and is otherwise
     * dropped.
     *
     * @param urgency from 0 to 65,535; the highest is served first, and equal ones in order of arrival.
     */
    public void add(final int chunk, final int em, final int urgency) {
        while (chunk >= highWater()) {
            allocateRow();
        }
        final int existing = indexOf(chunk, em);
        if (existing != NONE) {
            if (urgency(chunk, existing) >= urgency) {
                return;
            }
            removeAt(chunk, existing);
        }
        int index = MAX_WAITERS - 1;
        if (em(chunk, index) != NONE && urgency(chunk, index) >= urgency) {
            return;
        }
        while (index > 0 && (em(chunk, index - 1) == NONE || urgency(chunk, index - 1) < urgency)) {
            buffer.putInt(at(chunk, index), buffer.getInt(at(chunk, index - 1)));
            index--;
        }
        buffer.putInt(at(chunk, index), (em + 1) << Short.SIZE | urgency);
    }

    private int indexOf(final int chunk, final int em) {
        for (int index = 0; index < MAX_WAITERS; index++) {
            if (em(chunk, index) == em) {
                return index;
            }
        }
        return NONE;
    }

    /**
     * {@return the highest urgency among the extent managers waiting to run a copy on the chunk, or {@link #NONE} if
     * there are none}
     */
    public int firstUrgency(final int chunk) {
        return em(chunk, 0) == NONE ? NONE : urgency(chunk, 0);
    }

    /** Dequeues the chunk's most urgent waiter, and returns its extent manager row, or {@link #NONE}. */
    public int removeFirst(final int chunk) {
        if (chunk >= highWater()) {
            return NONE;
        }
        final int first = em(chunk, 0);
        if (first != NONE) {
            removeAt(chunk, 0);
        }
        return first;
    }

    private void removeAt(final int chunk, final int index) {
        for (int i = index; i < MAX_WAITERS; i++) {
            buffer.putInt(at(chunk, i), i + 1 < MAX_WAITERS ? buffer.getInt(at(chunk, i + 1)) : 0);
        }
    }

    /** Removes an extent manager from every chunk's queue of those waiting to run a copy. */
    public void removeExtentManager(final int em) {
        for (int chunk = 0; chunk < highWater(); chunk++) {
            final int index = indexOf(chunk, em);
            if (index != NONE) {
                removeAt(chunk, index);
            }
        }
    }

    /** Clears the queue of a removed chunk. */
    public void clearRow(final int chunk) {
        if (chunk < highWater()) {
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed chunks, so that at most {@code chunks} remain. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    /** Returns the extent manager row at a queue index, or {@link #NONE}. */
    private int em(final int chunk, final int index) {
        return (buffer.getInt(at(chunk, index)) >>> Short.SIZE) - 1;
    }

    private int urgency(final int chunk, final int index) {
        return buffer.getInt(at(chunk, index)) & 0xFFFF;
    }

    private int at(final int chunk, final int index) {
        return offset(chunk) + index * ENTRY_LENGTH;
    }
}
