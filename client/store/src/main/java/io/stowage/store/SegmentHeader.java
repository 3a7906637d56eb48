package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The start of a segment's file. It has the checksum of each group's checksums, which ties every block to the generation.
 *
 * <pre>
 * | CRC32C: 4 | groups: 4 | extent: 8 | chunk: 4 | generation: 8 | thickBytes: 8 | end: 8 | each group: 4 + 2 |
 * </pre>
 *
 * @param thickBytes the size of a thick segment; 0 for a thin one.
 * @param end the offset behind the last byte that was ever written.
 */
record SegmentHeader(SegmentName name, long generation, long thickBytes, long end, List<Group> groups) {
    /** The default of the cluster setting {@code THIN_BLOCK_BYTES}. */
    static final int THIN_BLOCK_BYTES = 256 << 10;

    private static final int FIXED_BYTES = 44;
    private static final int GROUP_BYTES = Integer.BYTES + Character.BYTES;

    /**
     * Describes a group of blocks.
     *
     * @param checksum of the group's {@link Checksums}; {@link Checksums#HOLE} if it has none yet.
     * @param thinBlocks has a bit for each of the group's 16 thin blocks, which is set once that has held data.
     */
    record Group(int checksum, char thinBlocks) {
        static final Group EMPTY = new Group(Checksums.HOLE, (char) 0);
    }

    static SegmentHeader empty(final SegmentName name, final long thickBytes) {
        return new SegmentHeader(name, 0, thickBytes, 0, List.of());
    }

    /** Returns null if the header is damaged, was never written, or belongs to another segment. */
    static @Nullable SegmentHeader read(final FileChannel file, final SegmentName name) throws IOException {
        final ByteBuffer start = Blocks.read(file, 0, BLOCK_BYTES);
        final int count = start.getInt(Integer.BYTES);
        if (count < 0 || count > SegmentLayout.MAX_GROUPS) {
            return null;
        }
        final int length = FIXED_BYTES + count * GROUP_BYTES;
        final ByteBuffer bytes = length <= BLOCK_BYTES ? start.limit(length) : Blocks.read(file, 0, length);
        bytes.position(2 * Integer.BYTES);
        if (!Blocks.isSealed(bytes) || !name.equals(new SegmentName(bytes.getLong(), bytes.getInt()))) {
            return null;
        }
        return new SegmentHeader(
                name,
                bytes.getLong(),
                bytes.getLong(),
                bytes.getLong(),
                Stream.generate(() -> new Group(bytes.getInt(), bytes.getChar()))
                        .limit(count)
                        .toList());
    }

    ByteBuffer encode() {
        final ByteBuffer bytes = ByteBuffer.allocate(encodedBytes())
                .position(Integer.BYTES)
                .putInt(groups.size())
                .putLong(name.extent())
                .putInt(name.chunk())
                .putLong(generation)
                .putLong(thickBytes)
                .putLong(end);
        groups.forEach(group -> bytes.putInt(group.checksum).putChar(group.thinBlocks));
        return Blocks.seal(bytes);
    }

    int encodedBytes() {
        return FIXED_BYTES + groups.size() * GROUP_BYTES;
    }

    Group group(final int index) {
        return index < groups.size() ? groups.get(index) : Group.EMPTY;
    }

    Provision provision() {
        return thickBytes > 0 ? Provision.THICK : Provision.THIN;
    }

    /** Returns the size of the thin blocks that have held data. */
    long usedBytes() {
        return groups.stream()
                .mapToLong(group -> (long) Integer.bitCount(group.thinBlocks) * THIN_BLOCK_BYTES)
                .sum();
    }
}
