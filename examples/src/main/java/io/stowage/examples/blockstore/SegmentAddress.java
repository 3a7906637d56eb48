package io.stowage.examples.blockstore;

import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.Tier;

/**
 * Names a segment, and builds the daemon's own calls of its storage.
 *
 * @param chunk the ID under which the segment was created. A disk that registers again keeps its old segments.
 */
record SegmentAddress(int manager, int chunk, Tier tier, long extent) {
    private static final byte[] NO_DATA = {};

    static SegmentAddress of(final SegmentRequest request) {
        return new SegmentAddress(request.manager(), request.chunk(), request.tier(), request.extent());
    }

    /** Returns a request for a call that needs only the segment's name. */
    SegmentRequest request() {
        return read(0, 0);
    }

    SegmentRequest read(final long offset, final long length) {
        return request(Operation.READ, 0, offset, length, NO_DATA);
    }

    SegmentRequest write(final SegmentVersion version, final long offset, final byte[] data) {
        return request(Operation.WRITE, version.pack(), offset, 0, data);
    }

    SegmentRequest create(final SegmentVersion version, final long thickBytes, final long offset, final byte[] data) {
        return request(Operation.CREATE, version.pack(), offset, thickBytes, data);
    }

    private SegmentRequest request(
            final Operation operation, final long generation, final long offset, final long length, final byte[] data) {
        return new SegmentRequest(
                operation, manager, chunk, tier, extent, FencingToken.NONE, 0, generation, offset, length, data);
    }
}
