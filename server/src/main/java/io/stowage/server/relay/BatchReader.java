package io.stowage.server.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Validates and unpacks batches in the {@link BatchLayout}. It allocates only when a session opens. Not thread-safe. */
public final class BatchReader {
    /** Receives the records of a batch in order. */
    public interface Handler {
        void onOpen(int client, RelayedClient identity);

        /** Handles a frame as the client sent it, which has not been validated. The buffer is valid during the call. */
        void onRequest(int client, DirectBuffer buffer, int offset, int length);

        void onClose(int client);
    }

    private static final int LENGTH_OFFSET = Integer.BYTES;
    private static final int COUNT_OFFSET = LENGTH_OFFSET + 1;
    private static final int PAIRS_OFFSET = COUNT_OFFSET + 1;
    private static final int LITERAL_OFFSET = COUNT_OFFSET + Integer.BYTES;

    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[BatchLayout.SHORT_CAPACITY]);

    /** Passes each record to the handler, and returns their number. Returns 0, and passes none, if the batch is malformed. */
    public int read(final DirectBuffer batch, final int offset, final int length, final Handler handler) {
        final int end = offset + length;
        final int records =
                length > 0 && batch.getByte(offset) == BatchLayout.FORMAT ? count(batch, offset + 1, end) : 0;
        payload.setMemory(0, BatchLayout.SHORT_CAPACITY, (byte) 0);
        int record = offset + 1;
        for (int i = 0; i < records; i++) {
            final int client = batch.getInt(record, LITTLE_ENDIAN);
            final int shortLength = unsigned(batch, record + LENGTH_OFFSET);
            final int recordEnd = (int) endOf(batch, record, end);
            if (shortLength == BatchLayout.LITERAL) {
                deliver(client, batch, record + LITERAL_OFFSET, recordEnd - record - LITERAL_OFFSET, handler);
            } else {
                for (int pair = record + PAIRS_OFFSET; pair < recordEnd; pair += 2) {
                    payload.putByte(unsigned(batch, pair), batch.getByte(pair + 1));
                }
                deliver(client, payload, 0, shortLength, handler);
            }
            record = recordEnd;
        }
        return records;
    }

    private static int count(final DirectBuffer batch, final int first, final int end) {
        int records = 0;
        long record = first;
        while (record < end && records < BatchLayout.MAX_RECORDS) {
            record = endOf(batch, (int) record, end);
            records++;
        }
        return record == end ? records : 0;
    }

    /** Returns the offset after a record, which is beyond {@code end} if the record is truncated. */
    private static long endOf(final DirectBuffer batch, final int record, final int end) {
        if (end - record < PAIRS_OFFSET) {
            return Long.MAX_VALUE;
        }
        if (unsigned(batch, record + LENGTH_OFFSET) != BatchLayout.LITERAL) {
            return record + PAIRS_OFFSET + 2L * unsigned(batch, record + COUNT_OFFSET);
        }
        return end - record < LITERAL_OFFSET
                ? Long.MAX_VALUE
                : Integer.toUnsignedLong(batch.getInt(record + COUNT_OFFSET, LITTLE_ENDIAN)) + record + LITERAL_OFFSET;
    }

    private static void deliver(
            final int client, final DirectBuffer buffer, final int offset, final int length, final Handler handler) {
        if (client > 0) {
            handler.onRequest(client, buffer, offset, length);
        } else if (length == 0) {
            handler.onClose(-client);
        } else {
            final RelayedClient identity = RelayedClient.decode(buffer, offset, length);
            if (identity != null && -client > 0) {
                handler.onOpen(-client, identity);
            }
        }
    }

    private static int unsigned(final DirectBuffer buffer, final int offset) {
        return Byte.toUnsignedInt(buffer.getByte(offset));
    }
}
