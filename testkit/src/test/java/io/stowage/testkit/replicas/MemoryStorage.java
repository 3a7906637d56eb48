package io.stowage.testkit.replicas;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The segments of one tier of a disk. A segment ends with its last written byte. */
final class MemoryStorage implements SegmentStorage {
    /** One segment, which a test may change. */
    static final class Stored {
        final int chunk;
        byte[] data = {};
        long generation;
        final BitSet damagedBlocks = new BitSet();
        final BitSet unverifiedBlocks = new BitSet();

        Stored(final int chunk) {
            this.chunk = chunk;
        }
    }

    final Map<Long, Stored> segments = new TreeMap<>();

    /** Whether a write fails between its data and its generation. */
    boolean tearsWrites;

    @Override
    public long generation(final SegmentRequest request) {
        final Stored stored = segments.get(request.extent());
        return stored == null ? 0 : stored.generation;
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        final Stored stored = existing(request);
        if (includesAny(request, stored.damagedBlocks)) {
            throw new DamagedRangeException("a block has a wrong checksum");
        }
        final byte[] data = stored.data;
        return Arrays.copyOfRange(data, (int) Math.min(data.length, request.offset()), (int)
                Math.min(data.length, request.offset() + request.length()));
    }

    @Override
    public boolean isVerified(final SegmentRequest request) throws IOException {
        return !includesAny(request, existing(request).unverifiedBlocks);
    }

    private static boolean includesAny(final SegmentRequest request, final BitSet blocks) {
        final int block = blocks.nextSetBit((int) (request.offset() / BLOCK_BYTES));
        return block >= 0 && (long) block * BLOCK_BYTES < request.offset() + request.length();
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        final Stored stored = existing(request);
        final int offset = (int) request.offset();
        stored.data = Arrays.copyOf(stored.data, Math.max(stored.data.length, offset + request.data().length));
        System.arraycopy(request.data(), 0, stored.data, offset, request.data().length);
        final int first = Math.ceilDiv(offset, BLOCK_BYTES);
        final int end = Math.max(first, (offset + request.data().length) / BLOCK_BYTES);
        stored.damagedBlocks.clear(first, end);
        stored.unverifiedBlocks.clear(first, end);
        if (tearsWrites) {
            throw new IOException("injected write error");
        }
        stored.generation = request.generation();
    }

    @Override
    public void markDamaged(final SegmentRequest request) throws IOException {
        final int first = (int) (request.offset() / BLOCK_BYTES);
        existing(request).damagedBlocks.set(first, first + (int) Math.ceilDiv(request.length(), BLOCK_BYTES));
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        segments.put(request.extent(), new Stored(request.chunk()));
        write(request);
    }

    @Override
    public void delete(final SegmentRequest request) {
        segments.remove(request.extent());
    }

    @Override
    public List<StoredSegment> list() {
        return segments.entrySet().stream()
                .map(each -> new StoredSegment(each.getKey(), each.getValue().chunk, each.getValue().generation))
                .toList();
    }

    private Stored existing(final SegmentRequest request) throws IOException {
        final Stored stored = segments.get(request.extent());
        if (stored == null) {
            throw new IOException("no segment of extent " + request.extent());
        }
        return stored;
    }
}
