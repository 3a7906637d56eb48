package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.SegmentLayout.GROUP_DATA_BYTES;
import static io.stowage.store.SegmentLayout.blockAt;
import static io.stowage.store.SegmentLayout.groupAt;
import static io.stowage.store.SegmentLayout.groupEnd;

import io.stowage.client.keeper.SegmentRange;
import io.stowage.store.RedoRecord.Piece;
import io.stowage.store.SegmentHeader.Group;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Works out what a write or discard changes in a segment's file, and allocates the space for that. A full disk therefore
 * fails the change before the journal has it. The segment's content stays as it is.
 */
final class WritePlan {
    /** The record of a change, and the header that the segment has after it. */
    record Result(SegmentHeader header, RedoRecord redo) {}

    private final FileChannel file;
    private final SegmentHeader before;
    private final long fileBytes;
    private final List<Group> groups;
    private final Map<Integer, Checksums> changedChecksums = new TreeMap<>();
    private final List<Piece> pieces = new ArrayList<>();
    private long end;

    private WritePlan(final FileChannel file, final SegmentHeader before) throws IOException {
        this.file = file;
        this.before = before;
        groups = new ArrayList<>(before.groups());
        end = before.end();
        // Only a file that was truncated is shorter than its reservation.
        Blocks.allocate(file, file.size(), SegmentLayout.fileBytes(before.thickBytes()));
        fileBytes = file.size();
    }

    static Result write(
            final FileChannel file,
            final SegmentHeader before,
            final long offset,
            final byte[] data,
            final Origin origin,
            final long generation)
            throws IOException {
        return write(file, before, List.of(new SegmentRange(offset, data)), origin, generation);
    }

    /** The ranges must not share a block, because each is completed with the bytes that the file has now. */
    static Result write(
            final FileChannel file,
            final SegmentHeader before,
            final List<SegmentRange> ranges,
            final Origin origin,
            final long generation)
            throws IOException {
        final WritePlan plan = new WritePlan(file, before);
        for (final SegmentRange range : ranges) {
            plan.write(range.offset(), range.data(), origin);
        }
        return plan.finish(generation);
    }

    private void write(final long offset, final byte[] data, final Origin origin) throws IOException {
        for (long at = offset, next; at < offset + data.length; at = next) {
            next = Math.min(offset + data.length, groupEnd(at));
            writeInGroup(at, ByteBuffer.wrap(data).slice((int) (at - offset), (int) (next - at)), origin);
            end = Math.max(end, next);
        }
    }

    /** The record has at most two blocks of data, two of checksums, and the header. */
    static Result discard(
            final FileChannel file, final SegmentHeader before, final long from, final long to, final long generation)
            throws IOException {
        final WritePlan plan = new WritePlan(file, before);
        final long wholeFrom = Math.min(to, Blocks.roundUp(from));
        final long wholeTo = Math.max(wholeFrom, to - to % BLOCK_BYTES);
        plan.writeZeros(from, wholeFrom);
        plan.writeZeros(wholeTo, to);
        for (long at = wholeFrom, next; at < wholeTo; at = next) {
            next = Math.min(wholeTo, groupEnd(at));
            plan.makeHoles(at, next);
        }
        return plan.finish(generation);
    }

    static Result markDamaged(final FileChannel file, final SegmentHeader before, final long from, final long to)
            throws IOException {
        final WritePlan plan = new WritePlan(file, before);
        for (long at = from; at < to; at += BLOCK_BYTES) {
            plan.checksums(groupAt(at)).set(blockAt(at), Checksums.DAMAGED);
        }
        plan.end = Math.max(plan.end, to);
        return plan.finish(before.generation());
    }

    private void writeZeros(final long from, final long to) throws IOException {
        if (from < to) {
            writeInGroup(from, ByteBuffer.allocate((int) (to - from)), Origin.WRITTEN);
        }
    }

    private void writeInGroup(final long offset, final ByteBuffer data, final Origin origin) throws IOException {
        final BlockWrite write = new BlockWrite(file, before, offset, data);
        write.enterInto(checksums(groupAt(offset)), origin);
        for (final Piece piece : write.unallocatedPieces()) {
            allocate(piece.position(), piece.position() + piece.bytes().limit());
        }
        pieces.addAll(write.pieces());
    }

    private void makeHoles(final long from, final long to) throws IOException {
        final int group = groupAt(from);
        if (to - from == GROUP_DATA_BYTES) {
            setGroup(group, new Group(Checksums.HOLE, before.group(group).thinBlocks()));
            return;
        }
        final Checksums checksums = checksums(group);
        for (int block = blockAt(from); block < blockAt(to); block++) {
            checksums.set(block, Checksums.HOLE);
            checksums.markVerified(block);
        }
    }

    private Result finish(final long generation) throws IOException {
        for (final Map.Entry<Integer, Checksums> changed : changedChecksums.entrySet()) {
            planChecksums(changed.getKey(), changed.getValue());
        }
        final SegmentHeader after = before.with(generation, end, groups);
        Blocks.allocate(file, before.allocatedBytes(), after.allocatedBytes());
        pieces.add(new Piece(0, after.encode()));
        return new Result(after, new RedoRecord(before.name(), pieces));
    }

    private void planChecksums(final int group, final Checksums checksums) throws IOException {
        final Group summary = checksums.summary();
        setGroup(group, summary);
        if (summary.hasChecksums()) {
            final long position = SegmentLayout.checksumsPosition(group);
            if (!before.group(group).hasChecksums() || position >= fileBytes) {
                allocate(position, position + BLOCK_BYTES);
            }
            pieces.add(new Piece(position, checksums.encode()));
        }
    }

    private Checksums checksums(final int group) throws IOException {
        Checksums checksums = changedChecksums.get(group);
        if (checksums == null) {
            checksums = Checksums.read(file, before, group);
            changedChecksums.put(group, checksums);
        }
        return checksums;
    }

    private void setGroup(final int index, final Group group) {
        if (!group.equals(before.group(index))) {
            while (groups.size() <= index) {
                groups.add(before.blankGroup());
            }
            groups.set(index, group);
        }
    }

    /** Allocates what the file was not given at its creation. */
    private void allocate(final long from, final long to) throws IOException {
        Blocks.allocate(file, Math.max(from, SegmentLayout.fileBytes(before.thickBytes())), to);
    }
}
