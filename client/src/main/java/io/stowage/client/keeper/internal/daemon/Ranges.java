package io.stowage.client.keeper.internal.daemon;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.keeper.SegmentRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The data of a request to write several ranges, in ascending order:
 *
 * <pre>
 * | offset: 8 | length: 4 | bytes | offset: 8 | ...
 * </pre>
 */
@SuppressWarnings("doclint:missing")
public final class Ranges {
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    private Ranges() {}

    public static byte[] encode(final List<SegmentRange> ranges) {
        final ByteBuffer bytes = ByteBuffer.allocate(ranges.stream()
                .mapToInt(range -> HEADER_BYTES + range.data().length)
                .sum());
        ranges.forEach(range ->
                bytes.putLong(range.offset()).putInt(range.data().length).put(range.data()));
        return bytes.array();
    }

    public static List<SegmentRange> decode(final byte[] data) throws IOException {
        final List<SegmentRange> ranges = new ArrayList<>();
        long firstFreeBlock = 0;
        for (final ByteBuffer bytes = ByteBuffer.wrap(data); bytes.hasRemaining(); ) {
            require(bytes.remaining() > HEADER_BYTES);
            final long offset = bytes.getLong();
            final int length = bytes.getInt();
            require(length > 0 && length <= bytes.remaining());
            require(offset >= 0 && offset + length > 0 && offset / BLOCK_BYTES >= firstFreeBlock);
            firstFreeBlock = Math.ceilDiv(offset + length, BLOCK_BYTES);
            final byte[] content = new byte[length];
            bytes.get(content);
            ranges.add(new SegmentRange(offset, content));
        }
        return ranges;
    }

    private static void require(final boolean isValid) throws IOException {
        if (!isValid) {
            throw new IOException("the ranges of a write are incomplete, or share a block");
        }
    }
}
