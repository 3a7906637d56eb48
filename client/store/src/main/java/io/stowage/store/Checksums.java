package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_GROUP;

import io.stowage.store.SegmentHeader.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * The entries of one group of blocks. Blocks are named by their number in the segment. Each entry has 32 bits:
 *
 * <pre>
 * | unverified: 1 | checksum: 31 |
 * </pre>
 */
final class Checksums {
    /** The block reads as zeros, whatever the file has in its place. */
    static final int HOLE = 0;

    /** The block's content is unknown until all of it is written. */
    static final int DAMAGED = 1;

    /** The block was imported, and has not been written whole since. */
    static final int UNVERIFIED = 1 << 31;

    private final ByteBuffer entries;
    private char thinBlocks;

    private Checksums(final ByteBuffer entries, final char thinBlocks) {
        this.entries = entries;
        this.thinBlocks = thinBlocks;
    }

    /** If the stored checksums do not match the header, every block that may have had data counts as damaged. */
    static Checksums read(final FileChannel file, final SegmentHeader header, final int index) throws IOException {
        final Group group = header.group(index);
        if (!group.hasChecksums()) {
            return new Checksums(filledWith(group.checksum()), group.thinBlocks());
        }
        final ByteBuffer stored = Blocks.read(file, SegmentLayout.checksumsPosition(index), BLOCK_BYTES);
        if (of(stored) == group.checksum()) {
            return new Checksums(stored, group.thinBlocks());
        }
        final Checksums unknown = new Checksums(filledWith(header.blankGroup().checksum()), group.thinBlocks());
        for (int block = index * BLOCKS_PER_GROUP; block < (index + 1) * BLOCKS_PER_GROUP; block++) {
            if ((group.thinBlocks() & thinBlockOf(block)) != 0 && SegmentLayout.offsetOf(block) < header.end()) {
                unknown.set(block, DAMAGED);
            }
        }
        return unknown;
    }

    /** Returns 31 bits of a block's CRC32C, which are inverted if they would be one of the two marks. */
    static int of(final ByteBuffer block) {
        final int crc = Blocks.crc(block) & ~UNVERIFIED;
        return isMark(crc) ? ~crc & ~UNVERIFIED : crc;
    }

    static boolean isMark(final int checksum) {
        return checksum == HOLE || checksum == DAMAGED;
    }

    int get(final int block) {
        return entry(block) & ~UNVERIFIED;
    }

    /** An unverified block stays unverified. */
    void set(final int block, final int checksum) {
        entries.putInt(positionOf(block), (entry(block) & UNVERIFIED) | checksum);
        if (checksum != HOLE) {
            thinBlocks = (char) (thinBlocks | thinBlockOf(block));
        }
    }

    boolean isVerified(final int block) {
        return (entry(block) & UNVERIFIED) == 0;
    }

    void markVerified(final int block) {
        entries.putInt(positionOf(block), get(block));
    }

    ByteBuffer encode() {
        return entries;
    }

    /** Returns what the header must have for these checksums. */
    Group summary() {
        final boolean hasOnlyEqualHoles = get(0) == HOLE && entries.equals(filledWith(entry(0)));
        return new Group(hasOnlyEqualHoles ? entry(0) : of(entries), thinBlocks);
    }

    /** Returns the bit of {@link Group#thinBlocks} that stands for a block. */
    static int thinBlockOf(final int block) {
        return 1 << (block % BLOCKS_PER_GROUP / SegmentLayout.BLOCKS_PER_THIN_BLOCK);
    }

    private int entry(final int block) {
        return entries.getInt(positionOf(block));
    }

    private static int positionOf(final int block) {
        return block % BLOCKS_PER_GROUP * Integer.BYTES;
    }

    private static ByteBuffer filledWith(final int entry) {
        final ByteBuffer entries = ByteBuffer.allocate(BLOCK_BYTES);
        while (entry != 0 && entries.hasRemaining()) {
            entries.putInt(entry);
        }
        return entries.rewind();
    }
}
