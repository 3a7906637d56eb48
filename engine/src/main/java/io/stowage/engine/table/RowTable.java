package io.stowage.engine.table;

import io.stowage.engine.SnapshotSink;
import java.util.BitSet;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rows of a fixed stride in off-heap memory, with a free list threaded through the free rows.
 *
 * <pre>
 *   0        4           8          12                      64                64 + stride
 *  +--------+-----------+----------+----------------------+------------------+----
 *  | in use | high water| free head| zeros                | row 0            | row 1 ...
 *  +--------+-----------+----------+----------------------+------------------+----
 *  free row: first 4 bytes = next free row + 1 (0: end), the rest zeros
 * </pre>
 *
 * A row is found by its index in O(1), taken and given back in O(1). Which row is taken next depends on the order of
 * the commands only, so that the bytes of the table are the same wherever the same log is applied.
 *
 * <p>Rows may grow: new fields are appended to them, and count from their level of the rules on. Below it hash and snapshot are those of the shorter rows.
 */
public abstract class RowTable {
    /** No row. */
    public static final int NONE = -1;

    private static final int IN_USE_OFFSET = 0;
    private static final int HIGH_WATER_OFFSET = IN_USE_OFFSET + Integer.BYTES;
    private static final int FREE_HEAD_OFFSET = HIGH_WATER_OFFSET + Integer.BYTES;
    private static final int HEADER_LENGTH = TableMemory.CACHE_LINE_LENGTH;

    /** The memory of the table. */
    protected final TableBuffer buffer;

    private final String name;
    private final int[] rowLengths;
    private final int stride;
    private final int capacity;

    /**
     * Takes the memory of a table whose rows never grew.
     *
     * @param stride   of a row, bytes, a multiple of 8.
     * @param capacity rows at most.
     */
    protected RowTable(final TableMemory memory, final String name, final int stride, final int capacity) {
        this(memory, name, new int[] {stride}, capacity);
    }

    /**
     * Takes the memory of a table.
     *
     * @param rowLengths of a row at each level of the rules, from the first to the last that changed it; bytes, multiples of 8. 0: there was no such table yet.
     * @param capacity   rows at most.
     */
    protected RowTable(final TableMemory memory, final String name, final int[] rowLengths, final int capacity) {
        this.rowLengths = rowLengths.clone();
        this.stride = rowLengths[rowLengths.length - 1];
        Invariant.check(stride % Long.BYTES == 0, "the stride of a table is a multiple of 8");
        this.name = name;
        this.capacity = capacity;
        this.buffer = memory.allocate(HEADER_LENGTH + (long) stride * capacity);
    }

    /** Name for snapshots and messages. */
    public final String name() {
        return name;
    }

    /** Rows at most. */
    public final int capacity() {
        return capacity;
    }

    /** Rows in use. */
    public final int count() {
        return buffer.getInt(IN_USE_OFFSET);
    }

    /** One more than the highest row that is used or free for use again: where an ordered walk may stop. */
    public final int highWater() {
        return buffer.getInt(HIGH_WATER_OFFSET);
    }

    /** Whether another row can be taken: false at the limit. */
    public final boolean isFull() {
        return count() == capacity;
    }

    /** Takes a row, all zeros: its index, or {@link #NONE} at the limit. */
    protected final int take() {
        final int freeHead = buffer.getInt(FREE_HEAD_OFFSET) - 1;
        final int row;
        if (freeHead != NONE) {
            row = freeHead;
            buffer.putInt(FREE_HEAD_OFFSET, buffer.getInt(offset(row)));
            buffer.putInt(offset(row), 0);
        } else {
            row = buffer.getInt(HIGH_WATER_OFFSET);
            if (row == capacity) {
                return NONE;
            }
            buffer.putInt(HIGH_WATER_OFFSET, row + 1);
        }
        buffer.putInt(IN_USE_OFFSET, count() + 1);
        return row;
    }

    /**
     * Gives a row back and zeroes it. The highest row leaves the table if no other is free, which is when it was taken from
     * there: the row that was freed first can never be the highest, so that this undoes {@link #take()} exactly. Rows that are given back in the reverse order in which they were taken leave the table
     * as it was, byte for byte: what is tried and taken back leaves no trace in the state.
     */
    protected final void give(final int row) {
        buffer.setMemory(offset(row), stride, (byte) 0);
        if (row == highWater() - 1 && buffer.getInt(FREE_HEAD_OFFSET) == 0) {
            buffer.putInt(HIGH_WATER_OFFSET, row);
        } else {
            buffer.putInt(offset(row), buffer.getInt(FREE_HEAD_OFFSET));
            buffer.putInt(FREE_HEAD_OFFSET, row + 1);
        }
        buffer.putInt(IN_USE_OFFSET, count() - 1);
    }

    /** Gives the highest row back, for tables that are kept dense and never thread a free list. */
    protected final void dropLast() {
        final int last = highWater() - 1;
        Invariant.check(count() == last + 1, "a dense table has no free rows");
        buffer.setMemory(offset(last), stride, (byte) 0);
        buffer.putInt(HIGH_WATER_OFFSET, last);
        buffer.putInt(IN_USE_OFFSET, last);
    }

    /** Where a row starts: offset in {@link #buffer}. */
    protected final int offset(final int row) {
        return HEADER_LENGTH + row * stride;
    }

    /** Whether the table is part of the state: false where it came with a later one. */
    public final boolean isPartOf(final int level) {
        return rowLength(level) != 0;
    }

    /**
     * Rows that saved bytes hold.
     *
     * @param level of the rules at which they were saved.
     */
    public final int rowsIn(final int length, final int level) {
        return (length - HEADER_LENGTH) / rowLength(level);
    }

    /**
     * Bytes that hold all there is: header and rows up to the high water mark.
     *
     * @param level of the rules: what came with later ones does not count.
     * @return length, bytes.
     */
    public final int usedLength(final int level) {
        return HEADER_LENGTH + rowLength(level) * highWater();
    }

    /** Hash over {@link #usedLength} bytes, XXH3. */
    public final long hash(final long seed, final int level) {
        return hash(seed, level, 0, usedLength(level));
    }

    /** Hash over a part of these bytes; offset and length are multiples of 8. */
    public final long hash(final long seed, final int level, final int offset, final int length) {
        return rowLength(level) == stride
                ? LongHashFunction.xx3(seed).hashMemory(buffer.addressOffset() + offset, length)
                : earlier(level).hash(buffer, offset, length, seed);
    }

    /** Hands the used bytes to a snapshot. */
    public final void handTo(final SnapshotSink sink, final int level) {
        if (rowLength(level) == stride) {
            sink.onBytes(buffer, 0, usedLength(level));
        } else {
            earlier(level).handTo(buffer, highWater(), sink);
        }
    }

    private int rowLength(final int level) {
        return rowLengths[Math.min(level, rowLengths.length) - 1];
    }

    private EarlierRows earlier(final int level) {
        return new EarlierRows(HEADER_LENGTH, rowLength(level), stride);
    }

    /** Forgets all rows. */
    public final void wipe() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
    }

    /**
     * Has the rows in use end as early as may be, and so fit into a table with less room: free rows at the end leave, and where rows can move, the last ones
     * fill the gaps. Takes memory and time, and is for a load alone.
     *
     * @param moves tells all that point to a row where it stands now; null where too many do, and rows stay where they are.
     */
    protected final void pack(final @Nullable Moves moves) {
        final BitSet free = new BitSet(highWater());
        for (int row = buffer.getInt(FREE_HEAD_OFFSET) - 1; row != NONE; row = buffer.getInt(offset(row)) - 1) {
            free.set(row);
        }
        int end = free.previousClearBit(highWater() - 1) + 1;
        int gap = free.nextSetBit(0);
        while (moves != null && gap != -1 && gap < end) {
            buffer.putBytes(offset(gap), buffer, offset(end - 1), stride);
            moves.moved(gap);
            free.clear(gap);
            gap = free.nextSetBit(gap);
            end = free.previousClearBit(end - 2) + 1;
        }
        buffer.setMemory(offset(end), stride * (highWater() - end), (byte) 0);
        buffer.putInt(HIGH_WATER_OFFSET, end);
        int next = 0;
        for (int row = free.previousSetBit(end - 1); row != -1; row = free.previousSetBit(row - 1)) {
            buffer.putInt(offset(row), next);
            next = row + 1;
        }
        buffer.putInt(FREE_HEAD_OFFSET, next);
    }

    /** Drops free rows at the end, so that the rest fits into a table with less room. */
    public final void trim() {
        pack(null);
    }

    /** Hears of rows that move. */
    @FunctionalInterface
    protected interface Moves {
        /** The bytes of a row were copied to another place. */
        void moved(int row);
    }

    /**
     * Puts the rows of another table of the same kind in place of all there is; indexes must be rebuilt afterwards.
     *
     * @param other with no more rows than this one can take.
     */
    public final void copyFrom(final RowTable other) {
        final int newest = rowLengths.length;
        copyFrom(other.buffer, 0, other.usedLength(newest), newest);
    }

    /**
     * Puts saved bytes in place of all there is; indexes must be rebuilt afterwards.
     *
     * @param source of the bytes.
     * @param length that {@link #usedLength} was.
     * @param level  of the rules at which they were saved; what came with later ones is zero.
     * @throws TooManyRowsException     if they are more rows than this table can take.
     * @throws IllegalArgumentException if they are no rows of this table.
     */
    public final void copyFrom(final DirectBuffer source, final int offset, final int length, final int level) {
        final int rows = length < HEADER_LENGTH ? NONE : source.getInt(offset + HIGH_WATER_OFFSET);
        if (rows < 0 || length != HEADER_LENGTH + (long) rowLength(level) * rows) {
            throw new IllegalArgumentException("the snapshot cannot be used: table " + name + " has " + length
                    + " bytes for " + rows + " rows; use an older snapshot, or the journal from its start");
        }
        if (rows > capacity) {
            throw new TooManyRowsException(name, rows, capacity);
        }
        wipe();
        if (rowLength(level) == stride) {
            buffer.putBytes(0, source, offset, length);
        } else {
            earlier(level).copy(source, offset, rows, buffer);
        }
    }
}
