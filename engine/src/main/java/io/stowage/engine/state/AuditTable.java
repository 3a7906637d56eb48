package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A ring of audit records, in which new ones overwrite the oldest. A record takes consecutive rows, each of which starts with its log position. Row 0 is not
 * part of the ring:
 *
 * <pre>
 *   0  rows ever written
 *   8  the first of these that belongs to a retained record
 *  16  the time after which no record is missing
 * </pre>
 */
public final class AuditTable extends RowTable {
    /** The bytes of a record in each row. Records are padded to a multiple of this. */
    public static final int PIECE_LENGTH = 120;

    /** The offset of the timestamp in a record. */
    public static final int TIME_OFFSET = 0;

    private static final int END_OFFSET = 0;
    private static final int START_OFFSET = 8;
    private static final int SINCE_OFFSET = 16;

    private final int mask;

    /** Creates a ring whose number of rows is a power of two. */
    public AuditTable(final TableMemory memory, final String name, final int rows) {
        super(memory, name, new int[] {0, 0, 0, 0, Long.BYTES + PIECE_LENGTH}, rows + 1);
        mask = rows - 1;
    }

    /** Returns the time after which no record is missing. */
    public long sinceMs() {
        return buffer.getLong(offset(0) + SINCE_OFFSET);
    }

    public void sinceMs(final long timeMs) {
        use(0);
        buffer.putLong(offset(0) + SINCE_OFFSET, Math.max(timeMs, sinceMs()));
    }

    /** Appends a record, whose length is a multiple of {@link #PIECE_LENGTH}. */
    public void append(final long position, final DirectBuffer record, final int length) {
        for (int done = 0; done < length; done += PIECE_LENGTH) {
            final long index = end();
            if (index - start() > mask) {
                dropOldest();
            }
            use(1 + (int) (index & mask));
            buffer.putLong(at(index), position);
            buffer.putBytes(at(index) + Long.BYTES, record, done, PIECE_LENGTH);
            buffer.putLong(offset(0) + END_OFFSET, index + 1);
        }
    }

    /** Returns the index of the first record after a log position, which is past the end if there is none. */
    public long indexAfter(final long position) {
        long low = start();
        long high = end();
        while (low < high) {
            final long middle = (low + high) >>> 1;
            if (position(middle) > position) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the index of the newest record, which is past the end if there is none. */
    public long newestIndex() {
        return end() == 0 ? 0 : indexAfter(position(end() - 1) - 1);
    }

    /** Returns a record's log position, or {@link Long#MAX_VALUE} for an index past the end. */
    public long position(final long index) {
        return index < end() ? buffer.getLong(at(index)) : Long.MAX_VALUE;
    }

    /** Copies a record and returns its padded length, or 0 for an index past the end. */
    public int copy(final long index, final MutableDirectBuffer target) {
        int length = 0;
        for (long row = index; row < end() && position(row) == position(index); row++) {
            target.putBytes(length, bytes, at(row) + Long.BYTES, PIECE_LENGTH);
            length += PIECE_LENGTH;
        }
        return length;
    }

    private void dropOldest() {
        final long oldest = start();
        sinceMs(buffer.getLong(at(oldest) + Long.BYTES + TIME_OFFSET));
        long next = oldest + 1;
        while (position(next) == position(oldest)) {
            next++;
        }
        buffer.putLong(offset(0) + START_OFFSET, next);
    }

    private void use(final int row) {
        while (highWater() <= row) {
            allocateRow();
        }
    }

    private long start() {
        return buffer.getLong(offset(0) + START_OFFSET);
    }

    private long end() {
        return buffer.getLong(offset(0) + END_OFFSET);
    }

    private int at(final long index) {
        return offset(1 + (int) (index & mask));
    }
}
