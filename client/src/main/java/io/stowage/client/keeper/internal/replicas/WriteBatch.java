package io.stowage.client.keeper.internal.replicas;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.internal.daemon.Ranges;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The queued writes that travel with the first write of a lane, in one request and under one generation. They stay
 * queued until it ends, so they hold up later requests as if they were running.
 */
final class WriteBatch {
    /** The size of a copy's block, which every transport must carry anyway. */
    private static final int MAX_BYTES = 1 << 20;

    private static final int MAX_WRITES = 256;

    /** Writes that follow each other without a gap. */
    private static final class Run {
        final List<byte[]> parts = new ArrayList<>();
        long end;
    }

    private final ReplicaAccess access;
    private final List<ReplicaWrite> riders = new ArrayList<>();
    private final List<ExtentWrite> opened = new ArrayList<>();
    private final NavigableMap<Long, Run> runs = new TreeMap<>();
    private long bytes;

    WriteBatch(final ReplicaAccess access, final ReplicaWrite first) {
        this.access = access;
        append(first);
    }

    /** Takes a further write and opens it, if it may travel with the others. */
    boolean tryAdd(final ReplicaWrite write, final Extent extent) {
        final int length = write.data.length;
        if (length == 0
                || bytes + length > MAX_BYTES
                || riders.size() + 1 == MAX_WRITES
                || write.isAnswered()
                || write.refusal(extent, false) != null
                || !fits(write, extent)
                || !access.thickSpace.admits(extent, length)
                || !open(write)) {
            return false;
        }
        access.thickSpace.charge(extent, length);
        append(write);
        riders.add(write);
        write.isCarried = true;
        return true;
    }

    /** Writes that share a block must keep their order, which a storage need not do within one request. */
    private boolean fits(final ReplicaWrite write, final Extent extent) {
        final Map.Entry<Long, Run> before = runs.floorEntry(write.offset);
        final Long after = runs.higherKey(write.offset);
        if (after != null && shareBlock(write.offset + write.length, after)) {
            return false;
        }
        if (before != null && before.getValue().end == write.offset) {
            return true;
        }
        return (before == null || !shareBlock(before.getValue().end, write.offset)) && access.writesRanges(extent);
    }

    private static boolean shareBlock(final long end, final long nextOffset) {
        return Math.ceilDiv(end, BLOCK_BYTES) > nextOffset / BLOCK_BYTES;
    }

    private void append(final ReplicaWrite write) {
        final Map.Entry<Long, Run> before = runs.floorEntry(write.offset);
        final Run run = before != null && before.getValue().end == write.offset
                ? before.getValue()
                : runs.computeIfAbsent(write.offset, _ -> new Run());
        run.parts.add(write.data);
        run.end = write.offset + write.length;
        bytes += write.length;
    }

    boolean hasRiders() {
        return !riders.isEmpty();
    }

    SegmentChange change(final long base, final long generation) {
        final List<SegmentRange> ranges = new ArrayList<>();
        runs.forEach((offset, run) -> {
            final ByteBuffer data = ByteBuffer.allocate((int) (run.end - offset));
            run.parts.forEach(data::put);
            ranges.add(new SegmentRange(offset, data.array()));
        });
        return ranges.size() == 1
                ? new SegmentChange(
                        base,
                        generation,
                        ranges.getFirst().offset(),
                        ranges.getFirst().data())
                : new SegmentChange(base, generation, 0, Ranges.encode(ranges), 0, true);
    }

    /** Declares the further ranges to a running copy, for another attempt. */
    boolean reopen() {
        return riders.stream().allMatch(this::open);
    }

    private boolean open(final ReplicaWrite write) {
        final ExtentWrite open = access.tryWrite(write);
        return open != null && opened.add(open);
    }

    void close() {
        opened.forEach(ExtentWrite::close);
        opened.clear();
    }

    void succeed() {
        riders.forEach(write -> write.succeed(null));
    }

    /** Lets the further writes go on by themselves. */
    void dissolve() {
        close();
        riders.forEach(write -> write.isCarried = false);
    }
}
