package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each chunk's queue of extent managers waiting for a slot, most urgent first. Rows match those of the chunk
 * table, and are created on first write.
 *
 * <pre>
 *   n * 4: em row + 1 u16 | urgency u16        eight at most, the rest zeros
 * </pre>
 */
public final class SlotWaiterTable extends RowTable {
    /** The queue's capacity. An extent manager that does not fit retries later without a notification. */
    private static final int PLACES = 8;

    private static final int PLACE = Integer.BYTES;
    private static final int STRIDE = PLACES * PLACE;

    /** Row length by feature level. The table was added at level 2. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /** Allocates the table for up to {@code capacity} chunks. */
    public SlotWaiterTable(final TableMemory memory, final int capacity) {
        super(memory, "slotWaiters", ROW_LENGTHS, capacity);
    }

    /**
     * Queues an extent manager, unless the queue is full of waiters that are at least as urgent. Equally urgent ones
     * are served in order of arrival.
     *
     * @param urgency from 0 to 65,535; the highest is served first.
     */
    public void add(final int chunk, final int em, final int urgency) {
        while (chunk >= highWater()) {
            take();
        }
        final int there = placeOf(chunk, em);
        if (there != NONE) {
            if (urgency(chunk, there) >= urgency) {
                return;
            }
            removeAt(chunk, there);
        }
        int place = PLACES - 1;
        if (em(chunk, place) != NONE && urgency(chunk, place) >= urgency) {
            return;
        }
        while (place > 0 && (em(chunk, place - 1) == NONE || urgency(chunk, place - 1) < urgency)) {
            buffer.putInt(at(chunk, place), buffer.getInt(at(chunk, place - 1)));
            place--;
        }
        buffer.putInt(at(chunk, place), (em + 1) << Short.SIZE | urgency);
    }

    private int placeOf(final int chunk, final int em) {
        for (int place = 0; place < PLACES; place++) {
            if (em(chunk, place) == em) {
                return place;
            }
        }
        return NONE;
    }

    /** {@return the urgency of the chunk's first waiter, or {@link #NONE} if the queue is empty} */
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

    private void removeAt(final int chunk, final int place) {
        for (int i = place; i < PLACES; i++) {
            buffer.putInt(at(chunk, i), i + 1 < PLACES ? buffer.getInt(at(chunk, i + 1)) : 0);
        }
    }

    /** Removes an extent manager from all queues. */
    public void forgetExtentManager(final int em) {
        for (int chunk = 0; chunk < highWater(); chunk++) {
            final int place = placeOf(chunk, em);
            if (place != NONE) {
                removeAt(chunk, place);
            }
        }
    }

    /** Clears the queue of a removed chunk. */
    public void forgetChunk(final int chunk) {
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
    private int em(final int chunk, final int place) {
        return (buffer.getInt(at(chunk, place)) >>> Short.SIZE) - 1;
    }

    private int urgency(final int chunk, final int place) {
        return buffer.getInt(at(chunk, place)) & 0xFFFF;
    }

    private int at(final int chunk, final int place) {
        return offset(chunk) + place * PLACE;
    }
}
