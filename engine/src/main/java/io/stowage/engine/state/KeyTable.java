package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * A ring of the newest commands that took effect with an idempotency key. Row 0 holds the number of commands ever added.
 * Layout of the others, by byte offset:
 *
 * <pre>
 *   0 correlation ID     8 hash of the command     16 start of its reply in {@link StoredReplyTable}     24 its length
 * </pre>
 */
public final class KeyTable extends RowTable {
    /** The number of commands that are remembered. */
    public static final int REMEMBERED = 65_536;

    private static final int KEY = 0;
    private static final int FINGERPRINT = KEY + Long.BYTES;
    private static final int REPLY_START = FINGERPRINT + Long.BYTES;
    private static final int REPLY_LENGTH = REPLY_START + Long.BYTES;
    private static final int STRIDE = REPLY_LENGTH + Long.BYTES;

    /** Row length by feature level. The table was added at level 9. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, 0, STRIDE};

    private final LongIndex byKey;

    public KeyTable(final TableMemory memory) {
        super(memory, "keys", ROW_LENGTHS, REMEMBERED + 1);
        byKey = new LongIndex(memory, REMEMBERED);
    }

    /** Returns the row of a correlation ID, or {@link #NONE}. */
    public int find(final long key) {
        return byKey.find(key);
    }

    /** Adds a command whose key is not in the table, in place of the oldest one if the table is full. */
    public void add(final long key, final long fingerprint, final long replyStart, final int replyLength) {
        final long count = buffer.getLong(offset(0));
        final int row = 1 + (int) (count % REMEMBERED);
        if (row < highWater()) {
            byKey.remove(buffer.getLong(offset(row) + KEY), row);
        }
        while (row >= highWater()) {
            allocateRow();
        }
        buffer.putLong(offset(0), count + 1);
        buffer.putLong(offset(row) + KEY, key);
        buffer.putLong(offset(row) + FINGERPRINT, fingerprint);
        buffer.putLong(offset(row) + REPLY_START, replyStart);
        buffer.putInt(offset(row) + REPLY_LENGTH, replyLength);
        byKey.add(key, row);
    }

    public long fingerprint(final int row) {
        return buffer.getLong(offset(row) + FINGERPRINT);
    }

    public long replyStart(final int row) {
        return buffer.getLong(offset(row) + REPLY_START);
    }

    public int replyLength(final int row) {
        return buffer.getInt(offset(row) + REPLY_LENGTH);
    }

    public void rebuildIndex() {
        byKey.clear();
        for (int row = 1; row < highWater(); row++) {
            byKey.add(buffer.getLong(offset(row) + KEY), row);
        }
    }
}
