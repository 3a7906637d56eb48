package io.stowage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.daemon.Ranges;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** The reference model. For each segment, it knows the versions that a storage may have. */
final class StorageModel {
    /** Not a multiple of the block size. */
    static final int SEGMENT_BYTES = 20_000;

    private static final int EXTENTS = 3;

    /** The last extent is always thin, and its data lies around the end of the first group. */
    private static final long LAST_EXTENT_START = (4 << 20) - 9_000;

    /** A segment of generation 0 counts as absent. */
    private record Version(long generation, ByteBuffer data) {
        static final Version ABSENT = new Version(0, ByteBuffer.allocate(SEGMENT_BYTES));
    }

    private final Map<Long, List<Version>> allowed = new HashMap<>();
    private long lastGeneration;

    SegmentRequest randomRequest(final SplittableRandom random) {
        final long extent = random.nextInt(EXTENTS);
        final int offset = random.nextBoolean() ? random.nextInt(SEGMENT_BYTES) : random.nextInt(4) * 4_096;
        final int length = random.nextBoolean() ? random.nextInt(SEGMENT_BYTES) : random.nextInt(3) * 4_096;
        final byte[] data = new byte[Math.min(length, SEGMENT_BYTES - offset)];
        if (random.nextInt(5) > 0) {
            random.nextBytes(data);
        }
        final long stored = versions(extent).getFirst().generation;
        final int choice = random.nextInt(20);
        if (choice == 0) {
            return Requests.delete(extent);
        }
        if (choice < 3 || stored == 0) {
            final int thickBytes = start(extent) == 0 && random.nextBoolean() ? SEGMENT_BYTES : 0;
            return Requests.create(extent, thickBytes, ++lastGeneration, start(extent) + offset, data);
        }
        if (choice > 15) {
            final boolean isWhole = choice == 16;
            return Requests.discard(
                    extent, ++lastGeneration, isWhole ? 0 : start(extent) + offset, isWhole ? 8 << 20 : data.length);
        }
        if (choice > 12) {
            return Requests.writeRanges(
                    extent,
                    ++lastGeneration,
                    new SegmentRange(
                            start(extent) + random.nextInt(1_000),
                            Requests.bytes(1 + random.nextInt(4_096), lastGeneration)),
                    new SegmentRange(
                            start(extent) + 10_000 + random.nextInt(5_000),
                            Requests.bytes(1 + random.nextInt(4_096), -lastGeneration)));
        }
        // A repair keeps the generation.
        return Requests.write(extent, choice == 3 ? stored : ++lastGeneration, start(extent) + offset, data);
    }

    /** Makes a change. Until it has succeeded, the segment may be as before or after it. */
    void apply(final FileStorage storage, final SegmentRequest request) throws IOException {
        final long extent = request.extent();
        final List<Version> versions = versions(extent);
        final Version base = request.operation() != Operation.CREATE && request.operation() != Operation.DELETE
                ? versions.getFirst()
                : Version.ABSENT;
        final Version next = request.operation() == Operation.DELETE
                ? Version.ABSENT
                : new Version(request.generation(), changed(base.data, request));
        versions.addAll(List.of(base, next));
        switch (request.operation()) {
            case CREATE -> storage.create(request);
            case DELETE -> storage.delete(request);
            case DISCARD -> storage.discard(request);
            case WRITE_RANGES -> storage.writeRanges(request, Ranges.decode(request.data()));
            default -> storage.write(request);
        }
        allowed.put(extent, new ArrayList<>(List.of(next)));
    }

    private static ByteBuffer changed(final ByteBuffer base, final SegmentRequest request) throws IOException {
        final ByteBuffer data = ByteBuffer.allocate(SEGMENT_BYTES).put(0, base, 0, SEGMENT_BYTES);
        if (request.operation() == Operation.WRITE_RANGES) {
            Ranges.decode(request.data())
                    .forEach(range -> data.put((int) (range.offset() - start(request.extent())), range.data()));
            return data;
        }
        final long offset = request.offset() - start(request.extent());
        if (request.operation() != Operation.DISCARD) {
            return data.put((int) offset, request.data());
        }
        final int from = Math.clamp(offset, 0, SEGMENT_BYTES);
        return data.put(from, new byte[Math.clamp(offset + request.length(), 0, SEGMENT_BYTES) - from]);
    }

    void check(final FileStorage storage) throws IOException {
        observe(storage);
    }

    /** Checks a storage, which from now on must keep the versions that it has shown. */
    void adopt(final FileStorage storage) throws IOException {
        observe(storage).forEach((extent, found) -> allowed.put(extent, new ArrayList<>(List.of(found))));
    }

    private Map<Long, Version> observe(final FileStorage storage) throws IOException {
        final Map<Long, Version> found = new HashMap<>();
        final List<StoredSegment> expected = new ArrayList<>();
        for (long extent = 0; extent < EXTENTS; extent++) {
            final long generation = Requests.generation(storage, extent);
            Version version = Version.ABSENT;
            if (generation > 0) {
                final byte[] data = Requests.readFully(storage, extent, start(extent), SEGMENT_BYTES);
                version = new Version(generation, ByteBuffer.wrap(data));
                expected.add(new StoredSegment(extent, Requests.CHUNK, generation));
            }
            assertThat(versions(extent)).as("extent %d", extent).contains(version);
            found.put(extent, version);
        }
        assertThat(storage.list().stream().filter(segment -> segment.generation() > 0))
                .containsExactlyInAnyOrderElementsOf(expected);
        return found;
    }

    private List<Version> versions(final long extent) {
        return allowed.computeIfAbsent(extent, _ -> new ArrayList<>(List.of(Version.ABSENT)));
    }

    private static long start(final long extent) {
        return extent == EXTENTS - 1 ? LAST_EXTENT_START : 0;
    }
}
