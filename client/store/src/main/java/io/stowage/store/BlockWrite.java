package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.blockAt;
import static io.stowage.store.SegmentLayout.dataPosition;
import static io.stowage.store.SegmentLayout.offsetOf;

import io.stowage.store.RedoRecord.Piece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Turns some bytes within one group into whole blocks, and updates the group's checksums. It changes no file. */
final class BlockWrite {
    private final FileChannel file;
    private final SegmentHeader before;
    private final long offset;
    private final long end;
    private final int firstBlock;

    /** The new content of the blocks that the write touches. The two sets below count from the first of them. */
    private final ByteBuffer blocks;

    private final BitSet storedBlocks = new BitSet();
    private final BitSet unallocatedBlocks = new BitSet();

    BlockWrite(final FileChannel file, final SegmentHeader before, final long offset, final ByteBuffer data) {
        this.file = file;
        this.before = before;
        this.offset = offset;
        end = offset + data.limit();
        firstBlock = blockAt(offset);
        blocks = ByteBuffer.allocate((int) (Blocks.roundUp(end) - offsetOf(firstBlock)))
                .put((int) (offset % BLOCK_BYTES), data, 0, data.limit());
    }

    void enterInto(final Checksums checksums, final Origin origin) throws IOException {
        final long fileBytes = file.size();
        for (int block = firstBlock; offsetOf(block) < end; block++) {
            final int old = checksums.get(block);
            checksums.set(block, complete(block, old));
            if (origin == Origin.WRITTEN && covers(block)) {
                checksums.markVerified(block);
            }
            if (!Checksums.isMark(checksums.get(block))) {
                storedBlocks.set(block - firstBlock);
                unallocatedBlocks.set(block - firstBlock, Checksums.isMark(old) || dataPosition(block) >= fileBytes);
            }
        }
    }

    /** Returns what the file must store, which is neither holes nor damaged blocks. */
    List<Piece> pieces() {
        return runsOf(storedBlocks);
    }

    /** Returns those of the pieces for which the file may have no space yet. */
    List<Piece> unallocatedPieces() {
        return runsOf(unallocatedBlocks);
    }

    /** The last block of a thick segment may be short. The size of a thin one is not known. */
    private boolean covers(final int block) {
        return offset <= offsetOf(block) && (end >= offsetOf(block + 1) || end == before.thickBytes());
    }

    /** Adds the old bytes that the write leaves in a block, and returns the block's new checksum. */
    private int complete(final int block, final int old) throws IOException {
        final ByteBuffer content = blocks.slice((block - firstBlock) * BLOCK_BYTES, BLOCK_BYTES);
        final int from = Math.clamp(offset - offsetOf(block), 0, BLOCK_BYTES);
        final int to = Math.clamp(end - offsetOf(block), 0, BLOCK_BYTES);
        // The bytes behind the segment's end are zeros. So a short last block can be healed too.
        final boolean keepsOldBytes = from > 0 || (to < BLOCK_BYTES && end < before.end());
        if (keepsOldBytes && old != Checksums.HOLE) {
            final ByteBuffer stored = Blocks.read(file, dataPosition(block), BLOCK_BYTES);
            if (Checksums.of(stored) != old) {
                return Checksums.DAMAGED;
            }
            content.put(0, stored, 0, from).put(to, stored, to, BLOCK_BYTES - to);
        }
        return Blocks.isZero(content) ? Checksums.HOLE : Checksums.of(content);
    }

    /** Returns a piece for each run of adjacent blocks. */
    private List<Piece> runsOf(final BitSet selected) {
        final List<Piece> runs = new ArrayList<>();
        for (int from = selected.nextSetBit(0); from >= 0; ) {
            final int to = selected.nextClearBit(from);
            runs.add(new Piece(
                    dataPosition(firstBlock + from), blocks.slice(from * BLOCK_BYTES, (to - from) * BLOCK_BYTES)));
            from = selected.nextSetBit(to);
        }
        return runs;
    }
}
