package io.stowage.probe;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A page of bytes from a drive: little-endian numbers without sign, and texts padded with spaces. */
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

    /** A counter of 128 bits; {@link Long#MAX_VALUE} if it is more. */
    long u128(final int offset) {
        final long low = bytes.getLong(offset);
        return low < 0 || bytes.getLong(offset + Long.BYTES) != 0 ? Long.MAX_VALUE : low;
    }

    String text(final int offset, final int length) {
        return text(offset, length, 0);
    }

    /** A text of ATA, which swaps the two characters of each word. */
    String swappedText(final int offset, final int length) {
        return text(offset, length, 1);
    }

    // Firmware may put anything here, and the text goes to terminals.
    private String text(final int offset, final int length, final int swap) {
        final StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            final int character = u8(offset + (i ^ swap));
            text.append(character >= ' ' && character <= '~' ? (char) character : ' ');
        }
        return text.toString().strip();
    }

    /** Whether all bytes add up to 0, which is ATA's checksum. */
    boolean addsUp() {
        int sum = 0;
        for (int i = 0; i < bytes.limit(); i++) {
            sum += bytes.get(i);
        }
        return (byte) sum == 0;
    }
}
