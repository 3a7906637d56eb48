package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the current member list, with one row per member in order of ID. It is empty before the first list. Row
 * layout, by byte offset:
 *
 * <pre>
 *   0 generation of the list     8 member ID     12 zeros
 *  16 host, 128 bytes; all zeros if the member is reached by its own name
 * </pre>
 */
public final class MemberListTable extends RowTable {
    private static final int GENERATION = 0;
    private static final int MEMBER = GENERATION + Long.BYTES;
    private static final int ZEROS = MEMBER + Integer.BYTES;
    private static final int HOST = ZEROS + Integer.BYTES;
    private static final int STRIDE = HOST + HostText.LENGTH;

    public MemberListTable(final TableMemory memory) {
        super(memory, "members", STRIDE, Limits.MAX_MEMBERS);
    }

    /** Returns the generation (version number) of the list of the cluster's servers, or 0 if no list has been set. */
    public long generation() {
        return count() == 0 ? 0 : buffer.getLong(offset(0) + GENERATION);
    }

    /** Returns the member ID in a row. */
    public int member(final int row) {
        return buffer.getInt(offset(row) + MEMBER);
    }

    public void copyHost(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, bytes, offset(row) + HOST, HostText.LENGTH);
    }

    public boolean hasHost(final int row, final DirectBuffer host, final int hostOffset) {
        return HostText.equal(bytes, offset(row) + HOST, host, hostOffset);
    }

    public void clear() {
        while (count() > 0) {
            dropLast();
        }
    }

    public void add(final long generation, final int member, final DirectBuffer host, final int hostOffset) {
        final int row = offset(allocateRow());
        buffer.putLong(row + GENERATION, generation);
        buffer.putInt(row + MEMBER, member);
        buffer.putBytes(row + HOST, host, hostOffset, HostText.LENGTH);
    }
}
