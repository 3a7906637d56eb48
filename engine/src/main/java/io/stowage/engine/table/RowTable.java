package io.stowage.engine.table;

import java.util.BitSet;
import java.util.function.Consumer;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all tables: fixed-length rows in off-heap memory, with a free list threaded through the unused
 * rows. Layout, by byte offset:
 *
 * <pre>
 *   0  number of rows in use
 *   4  high-water mark: the number of rows in use or on the free list
 *   8  first free row + 1, or 0
 *  12  zeros
 *  64  the rows; a free row holds the next free row + 1 (or 0) in its first 4 bytes, and otherwise zeros
 * </pre>
 *
 * Accessing, allocating and freeing a row are O(1). The next row allocated depends only on the order of commands, so
 * the same log produces the same bytes everywhere.
 *
 * <p>A new feature level may append fields to the rows. Below that level, hashes and snapshots use the shorter rows.
 */
public abstract class RowTable {
    /** The row number that means "no row". */
    public static final int NONE = -1;

    private static final int IN_USE_OFFSET = 0;
    private static final int HIGH_WATER_OFFSET = IN_USE_OFFSET + Integer.BYTES;
    private static final int FREE_HEAD_OFFSET = HIGH_WATER_OFFSET + Integer.BYTES;
    private static final int HEADER_LENGTH = TableMemory.CACHE_LINE_LENGTH;

    /** The memory of the table. */
    protected final TableBuffer buffer;

    /** The same memory, for methods that read an Agrona buffer. */
    protected final DirectBuffer bytes;

    private final String name;
    private final int[] rowLengths;
    private final int stride;
    private final int capacity;
    private int limit;
    private int usableRows;

    /**
     * Allocates a table whose rows have the same length at all feature levels.
     *
     * @param stride the row length in bytes, a multiple of 8.
     * @param capacity the maximum number of rows.
     */
    protected RowTable(final TableMemory memory, final String name, final int stride, final int capacity) {
        this(memory, name, new int[] {stride}, capacity);
    }

    /**
     * Allocates a table.
     *
     * @param rowLengths the row length in bytes at each feature level, from level 1 to the last that changed it. Each
     *     is a multiple of 8, or 0 if the table did not exist yet.
     * @param capacity the maximum number of rows.
     */
    protected RowTable(final TableMemory memory, final String name, final int[] rowLengths, final int capacity) {
        this.rowLengths = rowLengths.clone();
        this.stride = rowLengths[rowLengths.length - 1];
        Invariant.check(stride % Long.BYTES == 0, "the stride of a table is a multiple of 8");
        this.name = name;
        this.capacity = capacity;
        limit(capacity);
        this.buffer = memory.allocate(HEADER_LENGTH + (long) stride * capacity);
        this.bytes = buffer.bytes();
    }

    /** Returns the table's name, for messages and usage reports. */
    public final String name() {
        return name;
    }

    /** Returns the number of rows beyond which commands are refused. */
    public final int limit() {
        return limit;
    }

    /** Sets the limit. If it exceeds the capacity, allocating a row beyond the capacity throws. */
    public final void limit(final int rows) {
        limit = rows;
        usableRows = Math.min(rows, capacity);
    }

    /** Returns the number of rows that have memory. It may differ between members, so no decision may depend on it. */
    public final int capacity() {
        return capacity;
    }

    /** Returns the number of rows in use. */
    public final int count() {
        return buffer.getInt(IN_USE_OFFSET);
    }

    /** Returns one more than the highest row that is in use or on the free list. Scans can stop there. */
    public final int highWater() {
        return buffer.getInt(HIGH_WATER_OFFSET);
    }

    /** Returns whether all rows are in use. */
    public final boolean isFull() {
        return count() >= limit;
    }

    /** Allocates a zeroed row and returns its index, or {@link #NONE} if the table is full. */
    protected final int allocateRow() {
        final int freeHead = buffer.getInt(FREE_HEAD_OFFSET) - 1;
        final int row;
        if (freeHead != NONE) {
            row = freeHead;
            buffer.putInt(FREE_HEAD_OFFSET, buffer.getInt(offset(row)));
            buffer.putInt(offset(row), 0);
        } else {
            row = buffer.getInt(HIGH_WATER_OFFSET);
            if (row >= usableRows) {
                if (row < limit) {
                    throw new TooManyRowsException(name, limit, capacity);
                }
                return NONE;
            }
            buffer.putInt(HIGH_WATER_OFFSET, row + 1);
        }
        buffer.putInt(IN_USE_OFFSET, count() + 1);
        return row;
    }

    /**
     * Frees and zeroes a row. If it is the highest row and the free list is empty, the high-water mark is lowered
     * instead of listing it. This exactly undoes {@link #allocateRow()}, because the first row put on the free list is never
     * the highest. Freeing rows in reverse order of allocation therefore restores the table byte for byte, and a
     * rolled-back attempt leaves no trace in the state.
     */
    protected final void freeRow(final int row) {
        buffer.setMemory(offset(row), stride, (byte) 0);
        if (row == highWater() - 1 && buffer.getInt(FREE_HEAD_OFFSET) == 0) {
            buffer.putInt(HIGH_WATER_OFFSET, row);
        } else {
            buffer.putInt(offset(row), buffer.getInt(FREE_HEAD_OFFSET));
            buffer.putInt(FREE_HEAD_OFFSET, row + 1);
        }
        buffer.putInt(IN_USE_OFFSET, count() - 1);
    }

    /** Frees and zeroes the highest row. Throws if the table has free rows below it. */
    protected final void dropLast() {
        final int last = highWater() - 1;
        Invariant.check(count() == last + 1, "a dense table has no free rows");
        buffer.setMemory(offset(last), stride, (byte) 0);
        buffer.putInt(HIGH_WATER_OFFSET, last);
        buffer.putInt(IN_USE_OFFSET, last);
    }

    /** Returns a row's byte offset in {@link #buffer}. */
    protected final int offset(final int row) {
        return HEADER_LENGTH + row * stride;
    }

    /** Returns whether the table exists at a feature level. */
    public final boolean existsAt(final int level) {
        return rowLength(level) != 0;
    }

    /**
     * Returns the number of rows, used or free, in a saved table of {@code length} bytes.
     *
     * @param level the feature level at which it was saved.
     */
    public final int rowsIn(final int length, final int level) {
        return (length - HEADER_LENGTH) / rowLength(level);
    }

    /**
     * Returns the table's saved length in bytes at a feature level: the header plus all rows, used or free, below the
     * high-water mark.
     */
    public final int usedLength(final int level) {
        return HEADER_LENGTH + rowLength(level) * highWater();
    }

    /** Returns the XXH3 hash of the table's header and rows, as they are saved at feature level {@code level}. */
    public final long hash(final long seed, final int level) {
        return hash(seed, level, 0, usedLength(level));
    }

    /**
     * Returns the XXH3 hash of a byte range of the table as it is saved at feature level {@code level}. Offset and
     * length must be multiples of 8.
     */
    public final long hash(final long seed, final int level, final int offset, final int length) {
        return rowLength(level) == stride
                ? LongHashFunction.xx3(seed).hashMemory(bytes.addressOffset() + offset, length)
                : legacyLayout(level).hash(bytes, offset, length, seed);
    }

    /** Writes the used bytes to a snapshot, in a feature level's layout. */
    public final void writeTo(final SnapshotSink sink, final int level) {
        if (rowLength(level) == stride) {
            sink.onBytes(bytes, 0, usedLength(level));
        } else {
            legacyLayout(level)
                    .writeTo((at, target, length) -> bytes.getBytes(at, target, 0, length), highWater(), sink);
        }
    }

    /** Returns the memory that {@link #freeze} may need. */
    public final int liveLength() {
        return offset(highWater());
    }

    /** Returns what writes the bytes as they are now to a snapshot. One other thread may call it, once. */
    public final Consumer<SnapshotSink> freeze(final PageCopies copies, final int level) {
        final FrozenBytes frozen = buffer.freeze(liveLength(), copies);
        final int rows = highWater();
        return sink -> legacyLayout(level).writeTo(frozen::read, rows, sink);
    }

    private int rowLength(final int level) {
        return rowLengths[Math.min(level, rowLengths.length) - 1];
    }

    private LegacyRowLayout legacyLayout(final int level) {
        return new LegacyRowLayout(HEADER_LENGTH, rowLength(level), stride);
    }

    /** Zeroes the whole table, which removes all rows. */
    public final void wipe() {
        // Rows above the high-water mark are zero already.
        buffer.setMemory(0, offset(highWater()), (byte) 0);
    }

    /**
     * Compacts the table so that it fits a smaller capacity: drops trailing free rows and, if allowed, moves the last
     * rows into gaps. It is slow and allocates, so use it only while loading a snapshot.
     *
     * @param moves updates the references to each moved row; null if rows must not move.
     */
    protected final void pack(final @Nullable MoveListener moves) {
        final BitSet free = new BitSet(highWater());
        for (int row = buffer.getInt(FREE_HEAD_OFFSET) - 1; row != NONE; row = buffer.getInt(offset(row)) - 1) {
            free.set(row);
        }
        int end = free.previousClearBit(highWater() - 1) + 1;
        int gap = free.nextSetBit(0);
        while (moves != null && gap != -1 && gap < end) {
            buffer.putBytes(offset(gap), bytes, offset(end - 1), stride);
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

    /** Drops trailing free rows, so that the table fits a smaller capacity. */
    public final void trim() {
        pack(null);
    }

    /** Is notified of rows moved by compaction. */
    @FunctionalInterface
    protected interface MoveListener {
        /** Called after a row has been copied to the index {@code row}. */
        void moved(int row);
    }

    /**
     * Replaces all rows with those of another table of the same kind. Indexes must be rebuilt afterwards.
     *
     * @param other a table whose rows fit in this one's capacity.
     */
    public final void copyFrom(final RowTable other) {
        final int newest = rowLengths.length;
        copyFrom(other.bytes, 0, other.usedLength(newest), newest);
    }

    /**
     * Replaces all rows with saved bytes. Indexes must be rebuilt afterwards.
     *
     * @param length the {@link #usedLength} of the saved table.
     * @param level the feature level at which it was saved; fields added later are set to zero.
     * @throws TooManyRowsException if the rows exceed this table's capacity.
     * @throws IllegalArgumentException if the length does not match the saved row count.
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
            legacyLayout(level).copy(source, offset, rows, buffer);
        }
    }
}
