package io.stowage.server.relay;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A reusable batch in the {@link BatchLayout}. One thread at a time owns it. It allocates only to grow for a long frame. */
public final class Batch {
    /** Fits into a message at every permitted term length. A longer frame gets a batch of its own. */
    private static final int CAPACITY = 7 << 10;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CAPACITY]);
    private final UnsafeBuffer previous = new UnsafeBuffer(new byte[BatchLayout.SHORT_CAPACITY]);
    private final UnsafeBuffer next = new UnsafeBuffer(new byte[BatchLayout.SHORT_CAPACITY]);
    private long term;
    private int length;
    private int records;

    /** Empties the batch, and binds it to a leadership term. */
    void begin(final long leadershipTerm) {
        term = leadershipTerm;
        records = 0;
        buffer.putByte(0, BatchLayout.FORMAT);
        length = 1;
        previous.setMemory(0, BatchLayout.SHORT_CAPACITY, (byte) 0);
        next.setMemory(0, BatchLayout.SHORT_CAPACITY, (byte) 0);
    }

    /** Returns the only leadership term in which the batch may be logged. */
    public long term() {
        return term;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    public int length() {
        return length;
    }

    /** Adds a record, or returns false if the batch is full. An empty batch takes any record. */
    boolean add(final int client, final DirectBuffer payload, final int offset, final int payloadLength) {
        final boolean isShort = payloadLength < BatchLayout.LITERAL;
        final int longestEnd = length + BatchLayout.OVERHEAD + (isShort ? 2 * payloadLength : payloadLength);
        if (records == BatchLayout.MAX_RECORDS || (records > 0 && longestEnd > CAPACITY)) {
            return false;
        }
        if (longestEnd > buffer.capacity()) {
            buffer.wrap(Arrays.copyOf(buffer.byteArray(), BitUtil.findNextPositivePowerOfTwo(longestEnd)));
        }
        records++;
        buffer.putInt(length, client, LITTLE_ENDIAN);
        length += Integer.BYTES;
        if (isShort) {
            putChanges(payload, offset, payloadLength);
        } else {
            putLiteral(payload, offset, payloadLength);
        }
        return true;
    }

    private void putLiteral(final DirectBuffer payload, final int offset, final int payloadLength) {
        buffer.putByte(length++, (byte) BatchLayout.LITERAL);
        buffer.putInt(length, payloadLength, LITTLE_ENDIAN);
        buffer.putBytes(length + Integer.BYTES, payload, offset, payloadLength);
        length += Integer.BYTES + payloadLength;
    }

    private void putChanges(final DirectBuffer payload, final int offset, final int payloadLength) {
        buffer.putByte(length++, (byte) payloadLength);
        final int countOffset = length++;
        int count = 0;
        // Both buffers agree beyond the payload, so whole words can be compared.
        next.putBytes(0, payload, offset, payloadLength);
        for (int at = 0; at < payloadLength; at += Long.BYTES) {
            final long word = next.getLong(at, LITTLE_ENDIAN);
            long changedBits = word ^ previous.getLong(at, LITTLE_ENDIAN);
            previous.putLong(at, word, LITTLE_ENDIAN);
            while (changedBits != 0) {
                final int index = Long.numberOfTrailingZeros(changedBits) / Byte.SIZE;
                buffer.putByte(length++, (byte) (at + index));
                buffer.putByte(length++, (byte) (word >>> (index * Byte.SIZE)));
                changedBits &= ~(0xFFL << (index * Byte.SIZE));
                count++;
            }
        }
        buffer.putByte(countOffset, (byte) count);
    }
}
