package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the <i>shortfall</i> of incomplete extent tables: for each chunk, how many more segments the disk should hold than
 * the extent manager reports. A negative shortfall means that an old table still lists segments which were deleted.
 *
 * <p>A row is one extent manager's page of consecutive chunk rows, and exists only while it has a value. There is capacity
 * for every page, because a full table would have to forget data. Row layout, by byte offset:
 *
 * <pre>
 *  0 page number     4 extent manager row
 *  8 values that are not 0     12 values above 0     16 the sum of those
 * 24 the values, 4 bytes each
 * </pre>
 */
public final class ShortfallTable extends RowTable {
    private static final int CHUNKS_PER_PAGE = 256;
    private static final int PAGE = 0;
    private static final int EM = PAGE + Integer.BYTES;
    private static final int USED_VALUES = EM + Integer.BYTES;
    private static final int AFFECTED_CHUNKS = USED_VALUES + Integer.BYTES;
    private static final int MISSING_SEGMENTS = AFFECTED_CHUNKS + Integer.BYTES;
    private static final int VALUES = MISSING_SEGMENTS + Long.BYTES;
    private static final int STRIDE = VALUES + CHUNKS_PER_PAGE * Integer.BYTES;

    /** Row length by feature level. The table was added at level 7. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, STRIDE};

    private final LongIndex byKey;

    public ShortfallTable(final TableMemory memory, final int chunks, final int extentManagers) {
        super(memory, "shortfalls", ROW_LENGTHS, Math.ceilDiv(chunks, CHUNKS_PER_PAGE) * extentManagers);
        byKey = new LongIndex(memory, capacity());
    }

    public int shortfall(final int em, final int chunk) {
        final int row = byKey.find(key(em, chunk / CHUNKS_PER_PAGE));
        return row == NONE ? 0 : buffer.getInt(valueOffset(row, chunk));
    }

    public void shortfall(final int em, final int chunk, final long segments) {
        final int value = Math.clamp(segments, Integer.MIN_VALUE, Integer.MAX_VALUE);
        final int previous = shortfall(em, chunk);
        if (value == previous) {
            return;
        }
        final int row = findOrCreate(em, chunk / CHUNKS_PER_PAGE);
        buffer.putInt(valueOffset(row, chunk), value);
        addToSums(row, previous, -1);
        addToSums(row, value, 1);
        if (buffer.getInt(offset(row) + USED_VALUES) == 0) {
            remove(row);
        }
    }

    /** Returns how many segments the extent manager's table lacks on all chunks. */
    public long missingSegments(final int em) {
        long segments = 0;
        for (int row = 0; row < highWater(); row++) {
            if (em(row) == em) {
                segments += buffer.getLong(offset(row) + MISSING_SEGMENTS);
            }
        }
        return segments;
    }

    /** Returns on how many chunks the extent manager's table lacks segments. */
    public int affectedChunks(final int em) {
        int chunks = 0;
        for (int row = 0; row < highWater(); row++) {
            if (em(row) == em) {
                chunks += buffer.getInt(offset(row) + AFFECTED_CHUNKS);
            }
        }
        return chunks;
    }

    public void clearExtentManager(final int em) {
        for (int row = highWater() - 1; row >= 0; row--) {
            if (em(row) == em) {
                remove(row);
            }
        }
    }

    public void clearChunk(final int chunk) {
        for (int row = highWater() - 1; row >= 0; row--) {
            if (page(row) == chunk / CHUNKS_PER_PAGE) {
                shortfall(em(row), chunk, 0);
            }
        }
    }

    void rebuildIndex() {
        byKey.clear();
        for (int row = 0; row < highWater(); row++) {
            byKey.add(key(em(row), page(row)), row);
        }
    }

    private int findOrCreate(final int em, final int page) {
        final int found = byKey.find(key(em, page));
        if (found != NONE) {
            return found;
        }
        final int row = allocateRow();
        buffer.putInt(offset(row) + PAGE, page);
        buffer.putInt(offset(row) + EM, em);
        byKey.add(key(em, page), row);
        return row;
    }

    /** Fills the gap with the last row, so that a snapshot never has more rows than its chunks and managers can need. */
    private void remove(final int row) {
        final int last = highWater() - 1;
        byKey.remove(key(em(row), page(row)), row);
        if (row != last) {
            byKey.remove(key(em(last), page(last)), last);
            buffer.putBytes(offset(row), bytes, offset(last), STRIDE);
            byKey.add(key(em(row), page(row)), row);
        }
        dropLast();
    }

    private void addToSums(final int row, final int value, final int sign) {
        final int offset = offset(row);
        if (value != 0) {
            buffer.putInt(offset + USED_VALUES, buffer.getInt(offset + USED_VALUES) + sign);
        }
        if (value > 0) {
            buffer.putInt(offset + AFFECTED_CHUNKS, buffer.getInt(offset + AFFECTED_CHUNKS) + sign);
            buffer.putLong(offset + MISSING_SEGMENTS, buffer.getLong(offset + MISSING_SEGMENTS) + (long) sign * value);
        }
    }

    private int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    private int page(final int row) {
        return buffer.getInt(offset(row) + PAGE);
    }

    private int valueOffset(final int row, final int chunk) {
        return offset(row) + VALUES + chunk % CHUNKS_PER_PAGE * Integer.BYTES;
    }

    private static long key(final int em, final int page) {
        return (long) em << Integer.SIZE | page;
    }
}
