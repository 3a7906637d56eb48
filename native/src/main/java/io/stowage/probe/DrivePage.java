package io.stowage.probe;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Decodes a data page from a drive: unsigned little-endian numbers and space-padded strings. */
final class DrivePage {
    private final ByteBuffer bytes;

    DrivePage(final byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    int u8(final int offset) {
        return Byte.toUnsignedInt(bytes.get(offset));
    }

    int u16(final int offset) {
        return Short.toUnsignedInt(bytes.getShort(offset));
    }

    /** Reads a 128-bit counter, saturating at {@link Long#MAX_VALUE}. */
    long u128(final int offset) {
        final long low = bytes.getLong(offset);
        return low < 0 || bytes.getLong(offset + Long.BYTES) != 0 ? Long.MAX_VALUE : low;
    }

    String text(final int offset, final int length) {
        return text(offset, length, 0);
    }

    /** Reads an ATA string, in which the two characters of each word are swapped. */
    String swappedText(final int offset, final int length) {
        return text(offset, length, 1);
    }

    // Reads a trimmed string, with each pair of bytes exchanged if swap is 1. Unprintable characters become spaces,
    // because firmware may return any bytes and the text is shown on terminals.
    private String text(final int offset, final int length, final int swap) {
        final StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            final int character = u8(offset + (i ^ swap));
            text.append(character >= ' ' && character <= '~' ? (char) character : ' ');
        }
        return text.toString().strip();
    }

    /** Verifies the ATA checksum: all bytes must add up to 0 modulo 256. */
    boolean hasValidChecksum() {
        int sum = 0;
        for (int i = 0; i < bytes.limit(); i++) {
            sum += bytes.get(i);
        }
        return (byte) sum == 0;
    }
}
