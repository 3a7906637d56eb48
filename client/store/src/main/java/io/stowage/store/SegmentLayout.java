package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import java.io.IOException;

/**
 * The positions in a segment's file. Blocks and groups are numbered from 0.
 *
 * <pre>
 * | header: 32 KiB | checksums: 4 KiB | 1,024 blocks of data | checksums: 4 KiB | 1,024 blocks of data | ...
 *                  |---------------- group 0 ----------------|---------------- group 1 ----------------|
 * </pre>
 */
final class SegmentLayout {
    static final int HEADER_BYTES = 32 << 10;
    static final int BLOCKS_PER_GROUP = BLOCK_BYTES / Integer.BYTES;
    static final int GROUP_DATA_BYTES = BLOCKS_PER_GROUP * BLOCK_BYTES;

    /** The default of the cluster setting {@code THIN_BLOCK_BYTES}. */
    static final int THIN_BLOCK_BYTES = 256 << 10;

    static final int BLOCKS_PER_THIN_BLOCK = THIN_BLOCK_BYTES / BLOCK_BYTES;

    /** As many as fit into the header, rounded down. */
    static final int MAX_GROUPS = 4_096;

    static final long MAX_SEGMENT_BYTES = (long) MAX_GROUPS * GROUP_DATA_BYTES;

    private SegmentLayout() {}

    static void checkLimit(final SegmentName name, final long offset, final long length) throws IOException {
        if (offset > MAX_SEGMENT_BYTES - length) {
            throw new IOException("segment " + name + " would exceed the limit of 16 GiB");
        }
    }

    /** Returns the end of a range, or the end of the largest segment if that comes first. */
    static long endOf(final long offset, final long length) {
        return offset > MAX_SEGMENT_BYTES - length ? MAX_SEGMENT_BYTES : offset + length;
    }

    static int blockAt(final long offset) {
        return (int) (offset / BLOCK_BYTES);
    }

    /** Returns the position of a block in the segment, as opposed to the file. */
    static long offsetOf(final int block) {
        return (long) block * BLOCK_BYTES;
    }

    static int groupOf(final int block) {
        return block / BLOCKS_PER_GROUP;
    }

    static int groupAt(final long offset) {
        return groupOf(blockAt(offset));
    }

    /** Returns the offset in the segment at which the next group begins. */
    static long groupEnd(final long offset) {
        return (groupAt(offset) + 1L) * GROUP_DATA_BYTES;
    }

    static long checksumsPosition(final int group) {
        return HEADER_BYTES + (long) group * (1 + BLOCKS_PER_GROUP) * BLOCK_BYTES;
    }

    static long dataPosition(final int block) {
        return checksumsPosition(groupOf(block)) + offsetOf(1 + block % BLOCKS_PER_GROUP);
    }

    /** Returns the size of a file that has space for this much data. */
    static long fileBytes(final long segmentBytes) {
        return segmentBytes == 0 ? BLOCK_BYTES : dataPosition(blockAt(segmentBytes - 1)) + BLOCK_BYTES;
    }
}
