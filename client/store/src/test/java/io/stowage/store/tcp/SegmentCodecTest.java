package io.stowage.store.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import io.stowage.faults.FuzzCorpus;
import io.stowage.faults.FuzzMutations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SegmentCodecTest {
    @ParameterizedTest
    @EnumSource
    void shouldCarryEveryFieldOfARequest(final SegmentRequest.Operation operation) throws IOException {
        final SegmentRequest request = new SegmentRequest(
                operation, 1, 2, Tier.PERFORMANCE, -3, new FencingToken(4, 5), 6, 7, 8, 9, new byte[] {10});

        assertThat(SegmentCodec.decodeRequest(ByteBuffer.wrap(SegmentCodec.encode(request))))
                .usingRecursiveComparison()
                .isEqualTo(request);
    }

    @ParameterizedTest
    @EnumSource
    void shouldCarryEveryFieldOfAReply(final SegmentReply.Status status) throws IOException {
        final SegmentReply reply = new SegmentReply(status, 1, 2, new byte[] {3}, List.of(new StoredSegment(4, 5, 6)));

        assertThat(SegmentCodec.decodeReply(ByteBuffer.wrap(SegmentCodec.encode(reply))))
                .usingRecursiveComparison()
                .isEqualTo(reply);
    }

    @Test
    void shouldLeaveOutHoles() throws IOException {
        final byte[] data = new byte[(1 << 20) + 5];
        data[8_192] = 1;
        data[data.length - 1] = 2;

        final byte[] message = SegmentCodec.encode(new SegmentReply(SegmentReply.Status.OK, 1, 1, data, List.of()));

        assertThat(message.length).isLessThan(4_300);
        assertThat(SegmentCodec.decodeReply(ByteBuffer.wrap(message)).data()).isEqualTo(data);
    }

    @Test
    void shouldRefuseEveryTruncatedMessage() throws IOException {
        for (final byte[] message : FuzzedSegmentMessages.corpus()) {
            for (int length = 0; length < message.length; length++) {
                final ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(message, length));
                assertThatIOException()
                        .isThrownBy(() -> SegmentCodec.decodeRequest(cut))
                        .withMessageContaining("malformed");
                assertThatIOException()
                        .isThrownBy(() -> SegmentCodec.decodeReply(cut))
                        .withMessageContaining("malformed");
            }
        }
    }

    @Test
    void shouldDecodeOrRefuseAnyBytes() throws IOException {
        FuzzMutations.run(
                FuzzCorpus.of(FuzzedSegmentMessages.class),
                FuzzMutations.COUNT,
                FuzzedSegmentMessages::fuzzerTestOneInput);
    }
}
