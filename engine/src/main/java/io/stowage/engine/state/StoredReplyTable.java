package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A ring of replies, in which new ones overwrite the oldest. A reply takes consecutive rows. Row 0 holds the number of rows
 * ever written. The bytes depend on a member's version, so no decision may depend on them.
 */
public final class StoredReplyTable extends RowTable {
    private static final int STRIDE = 64;
    private static final int ROWS = 65_536;

    /** Row length by feature level. The table was added at level 9. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, 0, STRIDE};

    public StoredReplyTable(final TableMemory memory) {
        super(memory, "storedReplies", ROW_LENGTHS, ROWS + 1);
    }

    /** Stores a reply, and returns where it starts. */
    public long append(final DirectBuffer reply, final int offset, final int length) {
        final long start = end();
        long index = start;
        for (int done = 0; done < length; done += STRIDE) {
            while (highWater() <= row(index)) {
                allocateRow();
            }
            buffer.putBytes(offset(row(index++)), reply, offset + done, Math.min(STRIDE, length - done));
        }
        buffer.putLong(offset(0), index);
        return start;
    }

    /** Copies a reply to the start of {@code target}. Returns false if it has been overwritten. */
    public boolean copy(final long start, final int length, final MutableDirectBuffer target) {
        if (end() - start > ROWS) {
            return false;
        }
        for (int done = 0; done < length; done += STRIDE) {
            target.putBytes(done, bytes, offset(row(start + done / STRIDE)), Math.min(STRIDE, length - done));
        }
        return true;
    }

    private long end() {
        return buffer.getLong(offset(0));
    }

    private static int row(final long index) {
        return 1 + (int) (index % ROWS);
    }
}
