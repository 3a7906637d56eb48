package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.BLOCKS_PER_GROUP;
import static io.stowage.store.SegmentLayout.blockAt;
import static io.stowage.store.SegmentLayout.dataPosition;
import static io.stowage.store.SegmentLayout.offsetOf;

import io.stowage.client.keeper.SegmentRequest;
import io.stowage.store.RedoRecord.Piece;
import io.stowage.store.SegmentHeader.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Works out what a write changes in a segment's file, and allocates the space for that. A full disk therefore fails the
 * write before the journal has it. The segment's content stays as it is.
 */
final class WritePlan {
    private final FileChannel file;
    private final SegmentHeader before;
    private final SegmentRequest request;
    private final long end;
    private final int firstBlock;

    /** The new content of the blocks that the write touches. The two sets below count from the first of them. */
    private final ByteBuffer blocks;

    private final BitSet storedBlocks = new BitSet();
    private final BitSet unallocatedBlocks = new BitSet();
    private final List<Group> groups;
    private final List<Piece> pieces = new ArrayList<>();

    WritePlan(final FileChannel file, final SegmentHeader before, final SegmentRequest request) throws IOException {
        this.file = file;
        this.before = before;
        this.request = request;
        final long offset = request.data().length == 0 ? 0 : request.offset();
        end = offset + request.data().length;
        firstBlock = blockAt(offset);
        blocks = ByteBuffer.allocate((int) (Blocks.roundUp(end) - offsetOf(firstBlock)))
                .put((int) (offset % BLOCK_BYTES), request.data());
        groups = new ArrayList<>(before.groups());

        // Only a file that was truncated is shorter than its reservation.
        Blocks.allocate(file, file.size(), SegmentLayout.fileBytes(before.thickBytes()));
        final int endBlock = firstBlock + blocks.limit() / BLOCK_BYTES;
        for (int first = firstBlock; first < endBlock; ) {
            final int next = Math.min(endBlock, (SegmentLayout.groupOf(first) + 1) * BLOCKS_PER_GROUP);
            planGroup(first, next);
            first = next;
        }
        final SegmentHeader after = header();
        allocate(Blocks.roundUp(before.encodedBytes()), Blocks.roundUp(after.encodedBytes()));
        pieces.add(new Piece(0, after.encode()));
    }

    /** Returns the header after the write. */
    SegmentHeader header() {
        return new SegmentHeader(
                before.name(), request.generation(), before.thickBytes(), Math.max(before.end(), end), groups);
    }

    RedoRecord redoRecord() {
        return new RedoRecord(before.name(), before.provision(), pieces);
    }

    private void planGroup(final int first, final int next) throws IOException {
        final int group = SegmentLayout.groupOf(first);
        final Checksums checksums = Checksums.read(file, before, group);
        storedBlocks.clear();
        unallocatedBlocks.clear();
        final long fileBytes = file.size();
        for (int block = first; block < next; block++) {
            final int old = checksums.get(block);
            checksums.set(block, completeBlock(block, old));
            if (!Checksums.isMark(checksums.get(block))) {
                storedBlocks.set(block - firstBlock);
                unallocatedBlocks.set(block - firstBlock, Checksums.isMark(old) || dataPosition(block) >= fileBytes);
            }
        }
        if (checksums.summary().equals(Group.EMPTY)) {
            return;
        }
        final long position = SegmentLayout.checksumsPosition(group);
        if (before.group(group).equals(Group.EMPTY) || position >= fileBytes) {
            allocate(position, position + BLOCK_BYTES);
        }
        pieces.add(new Piece(position, checksums.encode()));
        for (final Piece run : runsOf(unallocatedBlocks)) {
            allocate(run.position(), run.position() + run.bytes().limit());
        }
        pieces.addAll(runsOf(storedBlocks));
        while (groups.size() <= group) {
            groups.add(Group.EMPTY);
        }
        groups.set(group, checksums.summary());
    }

    /** Adds the old bytes that the write leaves in a block, and returns the block's new entry in the checksums. */
    private int completeBlock(final int block, final int old) throws IOException {
        final ByteBuffer content = blocks.slice((block - firstBlock) * BLOCK_BYTES, BLOCK_BYTES);
        final int from = Math.clamp(request.offset() - offsetOf(block), 0, BLOCK_BYTES);
        final int to = Math.clamp(end - offsetOf(block), 0, BLOCK_BYTES);
        // The bytes behind the segment's end are known to be zeros. So a short last block can be healed too.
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

    /** Allocates what the file was not given at its creation. */
    private void allocate(final long from, final long to) throws IOException {
        Blocks.allocate(file, Math.max(from, SegmentLayout.fileBytes(before.thickBytes())), to);
    }
}
