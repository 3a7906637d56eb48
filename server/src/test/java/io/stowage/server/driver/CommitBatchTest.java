package io.stowage.server.driver;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.codecs.wire.Protocol;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class CommitBatchTest {
    private static final int FRAME_LENGTH = 64;

    static final List<Consumer<DataHeaderFlyweight>> OTHER_FRAMES = List.of(
            frame -> frame.streamId(CommitFrames.STREAM + 1),
            frame -> frame.sessionId(1),
            frame -> frame.termId(1),
            frame -> frame.termOffset(0),
            frame -> frame.flags(DataHeaderFlyweight.BEGIN_FLAG),
            frame -> new MessageHeaderEncoder()
                    .wrap(frame, HEADER_LENGTH)
                    .templateId(AppendPositionDecoder.TEMPLATE_ID));

    private final CommitBatch batch = new CommitBatch();
    private int termOffset;
    private long nowNs;

    @BeforeEach
    void sendTheFirstOfATerm() {
        assertThat(add(next(1, 0))).isFalse();
    }

    private boolean add(final ByteBuffer datagram) {
        return batch.add(datagram, nowNs);
    }

    private ByteBuffer next(final long leadershipTermId, final long position) {
        final UnsafeBuffer message = CommitFrames.message(leadershipTermId, position);
        final ByteBuffer datagram = ByteBuffer.allocateDirect(FRAME_LENGTH);
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(datagram);
        frame.streamId(CommitFrames.STREAM)
                .termOffset(termOffset)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(HEADER_LENGTH + message.capacity());
        frame.putBytes(HEADER_LENGTH, message, 0, message.capacity());
        termOffset += FRAME_LENGTH;
        return datagram;
    }

    @Test
    void shouldJoinConsecutivePositions() {
        final ByteBuffer first = next(1, 100);
        final ByteBuffer second = next(1, 200);

        assertThat(add(first) && add(second)).isTrue();

        assertThat(batch.datagram())
                .isEqualTo(ByteBuffer.allocate(2 * FRAME_LENGTH)
                        .put(first)
                        .put(second)
                        .flip());
    }

    @Test
    void shouldNotDelayAHeartbeatOrANewLeader() {
        assertThat(add(next(1, 0))).isFalse();
        assertThat(add(next(2, 100))).isFalse();
        assertThat(batch.datagram()).isNull();
    }

    @Test
    void shouldNotDelayAPositionAfterAPause() {
        nowNs += CommitBatch.MAX_GAP_NS;
        assertThat(add(next(1, 100))).isFalse();

        nowNs += CommitBatch.MAX_GAP_NS - 1;
        assertThat(add(next(1, 200))).isTrue();
    }

    @ParameterizedTest
    @FieldSource("OTHER_FRAMES")
    void shouldNotDelayAnyOtherFrame(final Consumer<DataHeaderFlyweight> change) {
        final ByteBuffer datagram = next(1, 100);
        change.accept(new DataHeaderFlyweight(datagram));

        assertThat(add(datagram)).isFalse();
    }

    @Test
    void shouldNotLetTheFollowerFallFarBehind() {
        assertThat(add(next(1, CommitBatch.MAX_LOG_BYTES - 1))).isTrue();
        assertThat(add(next(1, CommitBatch.MAX_LOG_BYTES))).isFalse();
        batch.clear();

        assertThat(add(next(1, CommitBatch.MAX_LOG_BYTES + 1))).isTrue();
    }

    @Test
    void shouldFitADatagram() {
        long position = 1;
        while (add(next(1, position))) {
            position++;
        }

        assertThat(Objects.requireNonNull(batch.datagram()).remaining())
                .isBetween(Protocol.MTU_LENGTH - FRAME_LENGTH + 1, Protocol.MTU_LENGTH);
    }
}
