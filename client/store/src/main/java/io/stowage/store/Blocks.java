package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.zip.CRC32C;

/** Reads, writes and checksums ranges of bytes. No method moves a buffer's position. */
final class Blocks {
    /** The JDK copies each call's bytes into a direct buffer, which it keeps for the thread. */
    private static final int MAX_CALL_BYTES = 256 << 10;

    private static final ByteBuffer ZEROS = ByteBuffer.allocate(MAX_CALL_BYTES).asReadOnlyBuffer();

    private Blocks() {}

    /** Reads a range into a new buffer, with zeros for the part behind the end of the file. */
    static ByteBuffer read(final FileChannel file, final long position, final int length) throws IOException {
        return readInto(file, position, ByteBuffer.allocate(length));
    }

    /** Leaves the part behind the end of the file as it is. */
    static ByteBuffer readInto(final FileChannel file, final long position, final ByteBuffer bytes) throws IOException {
        final int length = bytes.limit();
        for (int done = 0; done < length; ) {
            final int count = file.read(bytes.slice(done, Math.min(length - done, MAX_CALL_BYTES)), position + done);
            if (count < 0) {
                break;
            }
            done += count;
        }
        return bytes;
    }

    static void write(final FileChannel file, final long position, final ByteBuffer bytes) throws IOException {
        for (int done = 0; done < bytes.limit(); ) {
            done += file.write(bytes.slice(done, Math.min(bytes.limit() - done, MAX_CALL_BYTES)), position + done);
        }
    }

    /** Makes the file system allocate a range. Java has no call for that, so this overwrites it with zeros. */
    static void allocate(final FileChannel file, final long from, final long to) throws IOException {
        for (long position = from; position < to; position += MAX_CALL_BYTES) {
            write(file, position, ZEROS.slice(0, (int) Math.min(to - position, MAX_CALL_BYTES)));
        }
    }

    static boolean isZero(final ByteBuffer block) {
        return block.equals(ZEROS.slice(0, BLOCK_BYTES));
    }

    static void clear(final ByteBuffer block) {
        block.put(0, ZEROS, 0, BLOCK_BYTES);
    }

    static long roundUp(final long bytes) {
        return Math.ceilDiv(bytes, BLOCK_BYTES) * BLOCK_BYTES;
    }

    static int crc(final ByteBuffer bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, bytes.limit()));
        return (int) crc.getValue();
    }

    /** Fills the first four bytes of a structure with the checksum of the others. */
    static ByteBuffer seal(final ByteBuffer structure) {
        return structure.putInt(0, crcOfBody(structure)).rewind();
    }

    static boolean isSealed(final ByteBuffer structure) {
        return structure.getInt(0) == crcOfBody(structure);
    }

    private static int crcOfBody(final ByteBuffer structure) {
        return crc(structure.slice(Integer.BYTES, structure.limit() - Integer.BYTES));
    }
}
