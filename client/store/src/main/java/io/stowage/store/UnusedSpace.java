package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_GROUP;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_THIN_BLOCK;
import static io.stowage.store.SegmentLayout.THIN_BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.checksumsPosition;
import static io.stowage.store.SegmentLayout.dataPosition;

import io.stowage.store.SegmentHeader.Group;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The thin blocks of a segment that take space, but have only holes. Freeing them changes nothing that a read returns. */
final class UnusedSpace {
    /** A range of the file, and the bits that stand for it in the header. */
    private record Range(int group, int thinBlocks, long from, long to) {}

    private final SegmentHeader header;
    private final List<Range> ranges = new ArrayList<>();

    /** Searches the groups that a range of the segment touches. */
    UnusedSpace(final FileChannel file, final SegmentHeader header, final long from, final long to) throws IOException {
        this.header = header;
        for (long at = from; at < to; at = SegmentLayout.groupEnd(at)) {
            final int index = SegmentLayout.groupAt(at);
            final Group group = header.group(index);
            if (group.hasChecksums()) {
                addThinBlocks(index, Checksums.read(file, header, index));
            } else if (group.thinBlocks() != 0) {
                ranges.add(
                        new Range(index, group.thinBlocks(), checksumsPosition(index), checksumsPosition(index + 1)));
            }
        }
    }

    private void addThinBlocks(final int index, final Checksums checksums) {
        final int end = (index + 1) * BLOCKS_PER_GROUP;
        for (int first = index * BLOCKS_PER_GROUP; first < end; first += BLOCKS_PER_THIN_BLOCK) {
            final int bit = Checksums.thinBlockOf(first);
            if ((header.group(index).thinBlocks() & bit) != 0
                    && IntStream.range(first, first + BLOCKS_PER_THIN_BLOCK)
                            .allMatch(block -> checksums.get(block) == Checksums.HOLE)) {
                ranges.add(new Range(index, bit, dataPosition(first), dataPosition(first) + THIN_BLOCK_BYTES));
            }
        }
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Frees the space durably. Returns a header that no longer counts what the file system has taken back. */
    SegmentHeader free(final FileChannel file, final HolePuncher holes) throws IOException {
        final long fileBytes = neededFileBytes(without(ranges));
        final List<Range> freed = new ArrayList<>();
        for (final Range range : ranges) {
            if (range.from >= fileBytes || holes.punch(range.from, range.to)) {
                freed.add(range);
            }
        }
        file.truncate(fileBytes);
        file.force(true);
        return without(freed);
    }

    private SegmentHeader without(final List<Range> freed) {
        final List<Group> groups = new ArrayList<>(header.groups());
        for (final Range range : freed) {
            final Group group = groups.get(range.group);
            groups.set(range.group, new Group(group.checksum(), (char) (group.thinBlocks() & ~range.thinBlocks)));
        }
        return header.with(header.generation(), header.end(), groups);
    }

    private static long neededFileBytes(final SegmentHeader header) {
        for (int index = header.groups().size() - 1; index >= 0; index--) {
            final Group group = header.group(index);
            if (group.hasChecksums() || group.thinBlocks() != 0) {
                final int thinBlockCount = Integer.SIZE - Integer.numberOfLeadingZeros(group.thinBlocks());
                return checksumsPosition(index) + BLOCK_BYTES + (long) thinBlockCount * THIN_BLOCK_BYTES;
            }
        }
        return header.allocatedBytes();
    }
}
