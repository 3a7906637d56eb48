package io.stowage.store;

import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.daemon.Ranges;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Builds the requests and data of the tests. */
final class Requests {
    static final int CHUNK = 7;
    static final byte[] NO_DATA = {};

    private Requests() {}

    static SegmentRequest create(final long extent, final long thickBytes, final long generation) {
        return create(extent, thickBytes, generation, 0, NO_DATA);
    }

    static SegmentRequest create(
            final long extent, final long thickBytes, final long generation, final long offset, final byte[] data) {
        return request(Operation.CREATE, extent, generation, offset, thickBytes, data);
    }

    static SegmentRequest write(final long extent, final long generation, final long offset, final byte[] data) {
        return request(Operation.WRITE, extent, generation, offset, 0, data);
    }

    static SegmentRequest writeRanges(final long extent, final long generation, final SegmentRange... ranges) {
        return request(Operation.WRITE_RANGES, extent, generation, 0, 0, Ranges.encode(List.of(ranges)));
    }

    static SegmentRequest discard(final long extent, final long generation, final long offset, final long length) {
        return request(Operation.DISCARD, extent, generation, offset, length, NO_DATA);
    }

    static SegmentRequest read(final long extent, final long offset, final long length) {
        return request(Operation.READ, extent, 0, offset, length, NO_DATA);
    }

    static SegmentRequest delete(final long extent) {
        return request(Operation.DELETE, extent, 0, 0, 0, NO_DATA);
    }

    static long generation(final FileStorage storage, final long extent) throws IOException {
        return storage.generation(read(extent, 0, 0));
    }

    /** Reads a range with the zeros at its end. */
    static byte[] readFully(final FileStorage storage, final long extent, final long offset, final int length)
            throws IOException {
        return Arrays.copyOf(storage.read(read(extent, offset, length)), length);
    }

    static byte[] bytes(final int length, final long seed) {
        final byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private static SegmentRequest request(
            final Operation operation,
            final long extent,
            final long generation,
            final long offset,
            final long length,
            final byte[] data) {
        return new SegmentRequest(
                operation,
                1,
                CHUNK,
                Tier.CAPACITY,
                extent,
                new FencingToken(1, 1),
                0,
                generation,
                offset,
                length,
                data);
    }
}
