package io.stowage.examples.blockstore;

import io.stowage.client.keeper.RangeStorage;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.util.List;

/**
 * Shows the SDK only the generation of each {@link SegmentVersion}, because it also lists and deletes the shards. A store
 * with only replicas passes its storage to the SDK directly.
 */
record WithoutShardIndexes(RangeStorage storage) implements RangeStorage {
    @Override
    public long generation(final SegmentRequest request) throws IOException {
        return SegmentVersion.unpack(storage.generation(request)).generation();
    }

    @Override
    public List<StoredSegment> list() throws IOException {
        return storage.list().stream()
                .map(segment -> new StoredSegment(
                        segment.extent(),
                        segment.chunk(),
                        SegmentVersion.unpack(segment.generation()).generation()))
                .toList();
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        return storage.read(request);
    }

    @Override
    public boolean isVerified(final SegmentRequest request) throws IOException {
        return storage.isVerified(request);
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        storage.write(request);
    }

    @Override
    public void writeRanges(final SegmentRequest request, final List<SegmentRange> ranges) throws IOException {
        storage.writeRanges(request, ranges);
    }

    @Override
    public void discard(final SegmentRequest request) throws IOException {
        storage.discard(request);
    }

    @Override
    public void markDamaged(final SegmentRequest request) throws IOException {
        storage.markDamaged(request);
    }

    @Override
    public void makeThin(final SegmentRequest request) throws IOException {
        storage.makeThin(request);
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        storage.create(request);
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        storage.delete(request);
    }
}
