package io.stowage.examples.blockstore;

import io.stowage.client.keeper.RangeStorage;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.store.FileStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FileStorage}, together with the {@link OldSegments} that it has not imported yet. Those are read where they
 * are, and imported before their first change. A new store needs only the {@code FileStorage}.
 *
 * <p>An old file counts until the imported segment has a generation, which it gets last. So a crash at any point leaves
 * one complete segment.
 */
record MigratingStorage(FileStorage files, OldSegments old, int manager) implements RangeStorage {
    /** Imports a segment and deletes its old file, if it has one. Like any change, it must not overlap another call for it. */
    void migrate(final SegmentAddress address) throws IOException {
        final OldSegments.Segment segment = findOld(address.request());
        if (segment != null) {
            try (InputStream content = segment.openAt(0)) {
                files.importSegment(address.create(segment.version(), segment.thickBytes(), 0, new byte[0]), content);
            }
        }
        old.delete(address);
    }

    @Override
    public long generation(final SegmentRequest request) throws IOException {
        final OldSegments.Segment segment = findOld(request);
        return segment == null ? files.generation(request) : segment.version().pack();
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        final OldSegments.Segment segment = findOld(request);
        if (segment == null) {
            return files.read(request);
        }
        try (InputStream content = segment.openAt(request.offset())) {
            return content.readNBytes((int) request.length());
        }
    }

    @Override
    public boolean isVerified(final SegmentRequest request) throws IOException {
        return findOld(request) == null && files.isVerified(request);
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        migrate(SegmentAddress.of(request));
        files.write(request);
    }

    @Override
    public void writeRanges(final SegmentRequest request, final List<SegmentRange> ranges) throws IOException {
        migrate(SegmentAddress.of(request));
        files.writeRanges(request, ranges);
    }

    @Override
    public void discard(final SegmentRequest request) throws IOException {
        migrate(SegmentAddress.of(request));
        files.discard(request);
    }

    @Override
    public void markDamaged(final SegmentRequest request) throws IOException {
        files.markDamaged(request);
    }

    @Override
    public void makeThin(final SegmentRequest request) throws IOException {
        migrate(SegmentAddress.of(request));
        files.makeThin(request);
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        old.delete(SegmentAddress.of(request));
        files.create(request);
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        old.delete(SegmentAddress.of(request));
        files.delete(request);
    }

    /** Lists the old files first, so that it misses no segment that is migrated meanwhile. */
    @Override
    public List<StoredSegment> list() throws IOException {
        final Map<SegmentAddress, StoredSegment> segments = new HashMap<>();
        for (final SegmentAddress address : old.list()) {
            try {
                final OldSegments.Segment segment = address.manager() == manager ? old.find(address) : null;
                if (segment != null) {
                    final long generation = segment.version().pack();
                    segments.put(address, new StoredSegment(address.extent(), address.chunk(), generation));
                }
            } catch (final NoSuchFileException _) {
                // It has just been migrated or deleted.
            }
        }
        for (final StoredSegment segment : files.list()) {
            segments.merge(
                    new SegmentAddress(manager, segment.chunk(), old.tier(), segment.extent()),
                    segment,
                    (original, imported) -> imported.generation() == 0 ? original : imported);
        }
        return List.copyOf(segments.values());
    }

    private OldSegments.@Nullable Segment findOld(final SegmentRequest request) throws IOException {
        final OldSegments.Segment segment = old.find(SegmentAddress.of(request));
        return segment != null && files.generation(request) == 0 ? segment : null;
    }
}
