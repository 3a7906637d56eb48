package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_GROUP;

import io.stowage.store.SegmentHeader.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The checksums of one group of blocks, four bytes for each. Blocks are named by their number in the segment. */
final class Checksums {
    /** The block reads as zeros, whatever the file has in its place. */
    static final int HOLE = 0;

    /** The block's content is unknown until all of it is written. */
    static final int DAMAGED = 1;

    private final ByteBuffer entries;
    private char thinBlocks;

    private Checksums(final ByteBuffer entries, final char thinBlocks) {
        this.entries = entries;
        this.thinBlocks = thinBlocks;
    }

    /** If the stored checksums do not match the header, every block that may have had data counts as damaged. */
    static Checksums read(final FileChannel file, final SegmentHeader header, final int index) throws IOException {
        final Group group = header.group(index);
        if (group.checksum() != HOLE) {
            final ByteBuffer stored = Blocks.read(file, SegmentLayout.checksumsPosition(index), BLOCK_BYTES);
            if (of(stored) == group.checksum()) {
                return new Checksums(stored, group.thinBlocks());
            }
        }
        final Checksums unknown = new Checksums(ByteBuffer.allocate(BLOCK_BYTES), group.thinBlocks());
        for (int block = index * BLOCKS_PER_GROUP; block < (index + 1) * BLOCKS_PER_GROUP; block++) {
            if ((group.thinBlocks() & thinBlockOf(block)) != 0 && SegmentLayout.offsetOf(block) < header.end()) {
                unknown.set(block, DAMAGED);
            }
        }
        return unknown;
    }

    /** Returns a block's CRC32C, which is changed if it would be one of the two marks. */
    static int of(final ByteBuffer block) {
        final int crc = Blocks.crc(block);
        return isMark(crc) ? ~crc : crc;
    }

    static boolean isMark(final int entry) {
        return entry == HOLE || entry == DAMAGED;
    }

    int get(final int block) {
        return entries.getInt(block % BLOCKS_PER_GROUP * Integer.BYTES);
    }

    void set(final int block, final int entry) {
        entries.putInt(block % BLOCKS_PER_GROUP * Integer.BYTES, entry);
        if (entry != HOLE) {
            thinBlocks = (char) (thinBlocks | thinBlockOf(block));
        }
    }

    ByteBuffer encode() {
        return entries;
    }

    /** Returns what the header must have for these checksums. A group that has never held data needs none. */
    Group summary() {
        return thinBlocks == 0 ? Group.EMPTY : new Group(of(entries), thinBlocks);
    }

    private static int thinBlockOf(final int block) {
        return 1 << (block % BLOCKS_PER_GROUP * BLOCK_BYTES / SegmentHeader.THIN_BLOCK_BYTES);
    }
}
