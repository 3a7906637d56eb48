package io.stowage.engine.state;

import io.stowage.codecs.AuditClientDecoder;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.BitUtil;

/**
 * The clients of recently audited sessions. Each row is the body of an {@code AuditClient} entry. A session has one possible row, and the server logs the entry
 * again if another session has taken it.
 */
public final class AuditClientTable extends RowTable {
    public static final int ROWS = 256;

    private static final int BODY_LENGTH = AuditClientDecoder.addressEncodingOffset() + Names.LENGTH;

    public AuditClientTable(final TableMemory memory) {
        super(memory, "auditClients", new int[] {0, 0, 0, 0, BitUtil.align(BODY_LENGTH, Long.BYTES)}, ROWS);
    }

    public static int rowOf(final long sessionId) {
        return (int) (sessionId & (ROWS - 1));
    }

    public boolean has(final long sessionId) {
        return sessionId != 0 && buffer.getLong(offset(rowOf(sessionId))) == sessionId;
    }

    public void put(final AuditClientDecoder client) {
        final int row = rowOf(client.sessionId());
        while (highWater() <= row) {
            allocateRow();
        }
        buffer.putBytes(offset(row), client.buffer(), client.offset(), BODY_LENGTH);
    }

    /** Points the decoder at the client of a session that the table {@link #has}. */
    public AuditClientDecoder get(final long sessionId, final AuditClientDecoder client) {
        return client.wrap(bytes, offset(rowOf(sessionId)), BODY_LENGTH, AuditClientDecoder.SCHEMA_VERSION);
    }
}
