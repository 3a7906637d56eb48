package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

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

    /** As many as fit into the header, rounded down. */
    static final int MAX_GROUPS = 4_096;

    static final long MAX_SEGMENT_BYTES = (long) MAX_GROUPS * BLOCKS_PER_GROUP * BLOCK_BYTES;

    private SegmentLayout() {}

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
