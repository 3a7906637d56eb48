package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_GROUP;
import static io.stowage.store.SegmentLayout.blockAt;
import static io.stowage.store.SegmentLayout.offsetOf;

import io.stowage.client.keeper.DamagedRangeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Reads one range of a segment, and checks each of its blocks. */
final class SegmentReader {
    private final FileChannel file;
    private final SegmentHeader header;
    private final long offset;
    private final byte[] data;

    /** The length of the data without the holes at its end. */
    private int usedLength;

    private SegmentReader(final FileChannel file, final SegmentHeader header, final long offset, final long length) {
        this.file = file;
        this.header = header;
        this.offset = offset;
        data = new byte[Math.clamp(header.end() - offset, 0, Math.toIntExact(length))];
    }

    /** Returns the range without the holes at its end. */
    static byte[] read(final FileChannel file, final SegmentHeader header, final long offset, final long length)
            throws IOException {
        return new SegmentReader(file, header, offset, length).readAll();
    }

    /** Returns whether no block of the range is unverified. */
    static boolean isVerified(final FileChannel file, final SegmentHeader header, final long from, final long to)
            throws IOException {
        if (header.origin() == Origin.WRITTEN) {
            return true;
        }
        for (long at = from; at < to; at = SegmentLayout.groupEnd(at)) {
            final Checksums checksums = Checksums.read(file, header, SegmentLayout.groupAt(at));
            final int last = blockAt(Math.min(to, SegmentLayout.groupEnd(at)) - 1);
            if (!IntStream.rangeClosed(blockAt(at), last).allMatch(checksums::isVerified)) {
                return false;
            }
        }
        return true;
    }

    private byte[] readAll() throws IOException {
        if (data.length > 0) {
            final int end = blockAt(offset + data.length - 1) + 1;
            for (int first = blockAt(offset); first < end; ) {
                final int next = Math.min(end, (SegmentLayout.groupOf(first) + 1) * BLOCKS_PER_GROUP);
                readInGroup(first, next);
                first = next;
            }
        }
        return usedLength == data.length ? data : Arrays.copyOf(data, usedLength);
    }

    private void readInGroup(final int first, final int end) throws IOException {
        final Checksums checksums = Checksums.read(file, header, SegmentLayout.groupOf(first));
        final long start = offsetOf(first) - offset;
        final int bytes = (end - first) * BLOCK_BYTES;
        // Whole blocks need no second buffer.
        final boolean isInPlace = start >= 0 && start + bytes <= data.length;
        final ByteBuffer stored =
                isInPlace ? ByteBuffer.wrap(data).slice((int) start, bytes) : ByteBuffer.allocate(bytes);
        Blocks.readInto(file, SegmentLayout.dataPosition(first), stored);
        for (int block = first; block < end; block++) {
            final ByteBuffer content = stored.slice((block - first) * BLOCK_BYTES, BLOCK_BYTES);
            if (checksums.get(block) == Checksums.HOLE) {
                Blocks.clear(content);
                continue;
            }
            if (Checksums.of(content) != checksums.get(block)) {
                throw new DamagedRangeException(
                        "the block at offset " + offsetOf(block) + " of segment " + header.name() + " is damaged");
            }
            final long from = Math.max(offset, offsetOf(block));
            final long to = Math.min(offset + data.length, offsetOf(block + 1));
            if (!isInPlace) {
                content.get((int) (from - offsetOf(block)), data, (int) (from - offset), (int) (to - from));
            }
            usedLength = (int) (to - offset);
        }
    }
}
