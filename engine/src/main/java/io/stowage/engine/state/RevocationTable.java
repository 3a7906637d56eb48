package io.stowage.engine.state;

import io.stowage.codecs.RevocationKind;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the revoked client credentials. Row layout, by byte offset:
 *
 * <pre>
 *   0  log time of the revocation
 *   8  its kind plus one; 0 in a free row
 *  12  zeros
 *  16  the name or key, 64 bytes
 * </pre>
 */
public final class RevocationTable extends RowTable {
    public static final int CAPACITY = 4_096;

    private static final int TIME = 0;
    private static final int KIND = TIME + Long.BYTES;
    private static final int SUBJECT = KIND + Long.BYTES;
    private static final int STRIDE = SUBJECT + Names.LENGTH;

    /** Row length by feature level. The table was added at level 5. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, STRIDE};

    private long changeCount;

    public RevocationTable(final TableMemory memory) {
        super(memory, "revocations", ROW_LENGTHS, CAPACITY);
    }

    /** Returns a number that rises whenever the rows change or are loaded. It is not part of the state. */
    public long changeCount() {
        return changeCount;
    }

    public boolean isUsed(final int row) {
        return buffer.getInt(offset(row) + KIND) != 0;
    }

    public RevocationKind kind(final int row) {
        return RevocationKind.get((short) (buffer.getInt(offset(row) + KIND) - 1));
    }

    public long revokedAtMs(final int row) {
        return buffer.getLong(offset(row) + TIME);
    }

    public void copySubject(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, bytes, offset(row) + SUBJECT, Names.LENGTH);
    }

    /** Returns the row of a revocation, ignoring spaces and the case of ASCII letters, or {@link #NONE}. */
    public int find(final RevocationKind kind, final DirectBuffer subject, final int subjectOffset) {
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)
                    && kind(row) == kind
                    && Names.areSimilar(bytes, offset(row) + SUBJECT, subject, subjectOffset)) {
                return row;
            }
        }
        return NONE;
    }

    /** Adds a revocation. The table must not be full. */
    public void add(final RevocationKind kind, final DirectBuffer subject, final int subjectOffset, final long nowMs) {
        final int row = offset(allocateRow());
        buffer.putLong(row + TIME, nowMs);
        buffer.putInt(row + KIND, kind.value() + 1);
        buffer.putBytes(row + SUBJECT, subject, subjectOffset, Names.LENGTH);
        changeCount++;
    }

    public void remove(final int row) {
        freeRow(row);
        changeCount++;
    }

    void onLoaded() {
        changeCount++;
    }
}
