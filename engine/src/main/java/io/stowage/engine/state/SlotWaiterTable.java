package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Extent managers that wait for a slot at a chunk, the most urgent first; a row has the number of its chunk's row, and is there once somebody waited.
 *
 * <pre>
 *   n * 4: em row + 1 u16 | urgency u16        eight at most, the rest zeros
 * </pre>
 */
public final class SlotWaiterTable extends RowTable {
    /** Whoever finds no place asks again by itself after a while. */
    private static final int PLACES = 8;

    private static final int PLACE = Integer.BYTES;
    private static final int STRIDE = PLACES * PLACE;

    /** The table came with the second level of the rules. */
    private static final int[] ROW_LENGTHS = {0, STRIDE};

    /**
     * Takes the memory.
     *
     * @param capacity chunks at most.
     */
    public SlotWaiterTable(final TableMemory memory, final int capacity) {
        super(memory, "slotWaiters", ROW_LENGTHS, capacity);
    }

    /**
     * Has an extent manager wait, unless there are enough that are as urgent. Of these who came first is first.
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

    /** {@return how urgently the first waits for a chunk, or {@link #NONE} where nobody does} */
    public int firstUrgency(final int chunk) {
        return em(chunk, 0) == NONE ? NONE : urgency(chunk, 0);
    }

    /** {@return row of the extent manager that waits for a chunk most urgently, and waits no longer; or {@link #NONE}} */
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

    /** An extent manager goes. */
    public void forgetExtentManager(final int em) {
        for (int chunk = 0; chunk < highWater(); chunk++) {
            final int place = placeOf(chunk, em);
            if (place != NONE) {
                removeAt(chunk, place);
            }
        }
    }

    /** A chunk goes. */
    public void forgetChunk(final int chunk) {
        if (chunk < highWater()) {
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops the rows of chunks that are gone, at the end. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    /** Row of who waits at a place, or {@link #NONE}. */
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
