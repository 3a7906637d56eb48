package io.stowage.store.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.DirectCopy;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.daemon.CopyOrder;
import io.stowage.client.keeper.internal.daemon.Ranges;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A fuzz target: a message is refused with an {@link IOException}, or decodes to something that encodes to the same. */
public final class FuzzedSegmentMessages {
    private FuzzedSegmentMessages() {}

    public static List<byte[]> corpus() throws IOException {
        final Chunk source = new Chunk(3, "::1", 10_201, Health.HEALTHY, AdminState.IN_USE, Isolation.NONE);
        final byte[] sparse = new byte[3 * 4_096 + 9];
        sparse[sparse.length - 1] = 1;
        return List.of(
                SegmentCodec.encode(request(Operation.READ, new byte[0])),
                SegmentCodec.encode(request(Operation.WRITE, new byte[] {1, 2, 3})),
                SegmentCodec.encode(request(Operation.COPY, new CopyOrder(source, Tier.CAPACITY, 7, false).encode())),
                SegmentCodec.encode(request(
                        Operation.WRITE_RANGES,
                        Ranges.encode(List.of(
                                new SegmentRange(1, new byte[] {1}), new SegmentRange(8_192, new byte[] {2, 3}))))),
                SegmentCodec.encode(reply(sparse, List.of())),
                SegmentCodec.encode(
                        reply(new byte[0], List.of(new StoredSegment(1, 2, 3), new StoredSegment(4, 5, 6)))),
                SegmentCodec.encodeFailure(new IOException("the disk is full")));
    }

    private static SegmentRequest request(final Operation operation, final byte[] data) {
        return new SegmentRequest(operation, 1, 2, Tier.PERFORMANCE, 3, new FencingToken(4, 5), 6, 7, 8, 9, data);
    }

    private static SegmentReply reply(final byte[] data, final List<StoredSegment> segments) {
        return new SegmentReply(SegmentReply.Status.OK, 4, 7, data, segments);
    }

    public static void fuzzerTestOneInput(final byte[] input) {
        try {
            checkRequest(SegmentCodec.decodeRequest(ByteBuffer.wrap(input)));
        } catch (final IOException _) {
            // It may be a reply.
        }
        try {
            checkReply(SegmentCodec.decodeReply(ByteBuffer.wrap(input)));
        } catch (final IOException _) {
            // A refusal is a correct result.
        }
    }

    private static void checkRequest(final SegmentRequest request) throws IOException {
        final byte[] message = SegmentCodec.encode(request);
        assertThat(SegmentCodec.encode(SegmentCodec.decodeRequest(ByteBuffer.wrap(message))))
                .isEqualTo(message);
        if (request.operation() == Operation.WRITE_RANGES) {
            assertThat(Ranges.encode(Ranges.decode(request.data()))).isEqualTo(request.data());
        } else if (request.operation() == Operation.COPY) {
            final CompletableFuture<SegmentReply> ok =
                    CompletableFuture.completedFuture(reply(new byte[] {1}, List.of()));
            assertThat(DirectCopy.serve(request, (_, _) -> ok, _ -> ok)).isDone();
        }
    }

    private static void checkReply(final SegmentReply reply) throws IOException {
        assertThat(reply.data().length).isLessThanOrEqualTo(SegmentCodec.MAX_DATA_BYTES);
        final SegmentReply again = SegmentCodec.decodeReply(ByteBuffer.wrap(SegmentCodec.encode(reply)));
        assertThat(ByteBuffer.wrap(again.data())).isEqualTo(ByteBuffer.wrap(reply.data()));
        assertThat(again.segments()).isEqualTo(reply.segments());
    }
}
