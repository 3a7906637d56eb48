package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Marks the chunks that hold segments which their extent manager's table does not account for. Rows match those of the
 * chunk table, and end at the last marked chunk. A row has one bit for each possible extent manager row, so the table
 * cannot overflow.
 */
public final class UnexplainedTable extends RowTable {
    private static final int STRIDE = Limits.MAX_EXTENT_MANAGERS / Byte.SIZE;

    /** Row length by feature level. The table was added at level 6. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, STRIDE};

    public UnexplainedTable(final TableMemory memory, final int chunks) {
        super(memory, "unexplained", ROW_LENGTHS, chunks);
    }

    public boolean isMarked(final int chunk, final int em) {
        return chunk < highWater() && (buffer.getLong(word(chunk, em)) & bit(em)) != 0;
    }

    /** Returns the row of the first extent manager that has marked the chunk, or {@link #NONE}. */
    public int firstEm(final int chunk) {
        for (int em = 0; em < Limits.MAX_EXTENT_MANAGERS && chunk < highWater(); em += Long.SIZE) {
            final long bits = buffer.getLong(word(chunk, em));
            if (bits != 0) {
                return em + Long.numberOfTrailingZeros(bits);
            }
        }
        return NONE;
    }

    public void mark(final int chunk, final int em) {
        while (chunk >= highWater()) {
            allocateRow();
        }
        buffer.putLong(word(chunk, em), buffer.getLong(word(chunk, em)) | bit(em));
    }

    public void unmark(final int chunk, final int em) {
        if (isMarked(chunk, em)) {
            buffer.putLong(word(chunk, em), buffer.getLong(word(chunk, em)) & ~bit(em));
            dropUnmarkedRows();
        }
    }

    /** Clears the marks of a removed chunk. */
    public void clearRow(final int chunk) {
        if (chunk < highWater()) {
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
            dropUnmarkedRows();
        }
    }

    private void dropUnmarkedRows() {
        while (highWater() > 0 && firstEm(highWater() - 1) == NONE) {
            dropLast();
        }
    }

    private int word(final int chunk, final int em) {
        return offset(chunk) + em / Long.SIZE * Long.BYTES;
    }

    private static long bit(final int em) {
        return 1L << (em % Long.SIZE);
    }
}
