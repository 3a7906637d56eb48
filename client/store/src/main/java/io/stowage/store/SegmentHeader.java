package io.stowage.store;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The start of a segment's file. It has the checksum of each group's checksums, which ties every block to the generation.
 *
 * <pre>
 * | CRC32C: 4 | groups: 4 | extent: 8 | chunk: 4 | generation: 8 | thickBytes: 8 | end: 8 | imported: 1 | each group: 4 + 2 |
 * </pre>
 *
 * @param thickBytes the size of a thick segment; 0 for a thin one.
 * @param end the offset behind the last byte that was ever written.
 */
record SegmentHeader(SegmentName name, long generation, long thickBytes, long end, Origin origin, List<Group> groups) {
    private static final int FIXED_BYTES = 45;
    private static final int GROUP_BYTES = Integer.BYTES + Character.BYTES;

    /** Enough for a segment of 256 MiB. Each request reads the header, and a longer one takes a second call. */
    private static final int USUAL_BYTES = 512;

    /**
     * Describes a group of blocks.
     *
     * @param checksum of the group's {@link Checksums}; or the entry of all its blocks, if those are holes with the same entry.
     * @param thinBlocks has a bit for each of the group's 16 thin blocks, which is set while that may take space.
     */
    record Group(int checksum, char thinBlocks) {
        /** Returns whether the group's block of checksums is in use. */
        boolean hasChecksums() {
            return (checksum & ~Checksums.UNVERIFIED) != Checksums.HOLE;
        }
    }

    static SegmentHeader empty(final SegmentName name, final long thickBytes, final Origin origin) {
        return new SegmentHeader(name, 0, thickBytes, 0, origin, List.of());
    }

    static SegmentHeader require(final FileChannel file, final SegmentName name) throws IOException {
        final SegmentHeader header = read(file, name);
        if (header == null) {
            throw new DamagedRangeException("the header of segment " + name + " is damaged");
        }
        return header;
    }

    /** Returns null if the header is damaged, was never written, or belongs to another segment. */
    static @Nullable SegmentHeader read(final FileChannel file, final SegmentName name) throws IOException {
        final ByteBuffer start = Blocks.read(file, 0, USUAL_BYTES);
        final int count = start.getInt(Integer.BYTES);
        if (count < 0 || count > SegmentLayout.MAX_GROUPS) {
            return null;
        }
        final int length = FIXED_BYTES + count * GROUP_BYTES;
        final ByteBuffer bytes = length <= USUAL_BYTES ? start.limit(length) : Blocks.read(file, 0, length);
        bytes.position(2 * Integer.BYTES);
        if (!Blocks.isSealed(bytes) || !name.equals(new SegmentName(bytes.getLong(), bytes.getInt()))) {
            return null;
        }
        return new SegmentHeader(
                name,
                bytes.getLong(),
                bytes.getLong(),
                bytes.getLong(),
                bytes.get() == 0 ? Origin.WRITTEN : Origin.IMPORTED,
                Stream.generate(() -> new Group(bytes.getInt(), bytes.getChar()))
                        .limit(count)
                        .toList());
    }

    SegmentHeader with(final long newGeneration, final long newEnd, final List<Group> newGroups) {
        return new SegmentHeader(name, newGeneration, thickBytes, newEnd, origin, newGroups);
    }

    /** Returns the header of a thin segment that counts all the space of this thick one. */
    SegmentHeader asThin() {
        final List<Group> all = new ArrayList<>();
        for (long at = 0; at < thickBytes; at += SegmentLayout.GROUP_DATA_BYTES) {
            final long count = Math.ceilDiv(
                    Math.min(thickBytes - at, SegmentLayout.GROUP_DATA_BYTES), SegmentLayout.THIN_BLOCK_BYTES);
            final Group group = group(all.size());
            all.add(new Group(group.checksum, (char) (group.thinBlocks | ((1 << count) - 1))));
        }
        all.addAll(groups.subList(Math.min(all.size(), groups.size()), groups.size()));
        return new SegmentHeader(name, generation, 0, end, origin, all);
    }

    ByteBuffer encode() {
        final ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + groups.size() * GROUP_BYTES)
                .position(Integer.BYTES)
                .putInt(groups.size())
                .putLong(name.extent())
                .putInt(name.chunk())
                .putLong(generation)
                .putLong(thickBytes)
                .putLong(end)
                .put((byte) (origin == Origin.WRITTEN ? 0 : 1));
        groups.forEach(group -> bytes.putInt(group.checksum).putChar(group.thinBlocks));
        return Blocks.seal(bytes);
    }

    /** Returns the space that the file has for this header. That of a thick segment suffices for all its groups. */
    long allocatedBytes() {
        final long count = Math.max(groups.size(), Math.ceilDiv(thickBytes, SegmentLayout.GROUP_DATA_BYTES));
        return Blocks.roundUp(FIXED_BYTES + count * GROUP_BYTES);
    }

    Group group(final int index) {
        return index < groups.size() ? groups.get(index) : blankGroup();
    }

    /** Describes a group that was never written. */
    Group blankGroup() {
        return new Group(origin == Origin.WRITTEN ? Checksums.HOLE : Checksums.HOLE | Checksums.UNVERIFIED, (char) 0);
    }

    Provision provision() {
        return thickBytes > 0 ? Provision.THICK : Provision.THIN;
    }

    /** Returns the size of the thin blocks that may take space. */
    long usedBytes() {
        return groups.stream()
                .mapToLong(group -> (long) Integer.bitCount(group.thinBlocks) * SegmentLayout.THIN_BLOCK_BYTES)
                .sum();
    }
}
