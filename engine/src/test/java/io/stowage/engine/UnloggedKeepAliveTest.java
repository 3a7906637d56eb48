package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksHeardEncoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a keepalive that changes nothing is answered without a log entry. One {@code ChunksHeard} entry records
 * the liveness of all such chunks.
 */
class UnloggedKeepAliveTest {
    private static final int MUST_LOG = -1;

    private EngineFixture fixture = new EngineFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldAnswerAnUnchangedKeepAliveWithoutLogging() {
        // given
        final int chunk = fixture.healthyChunk(1, 10 * GIB);
        final long fence = keepAliveReply().fence();
        final long before = fixture.engine.stateHash();

        // when
        final int alive = resendLast();

        // then
        assertThat(alive).isZero();
        assertThat(keepAliveReply().fence()).isEqualTo(fence);
        assertThat(fixture.engine.stateHash()).isEqualTo(before);
        assertThat(chunk).isEqualTo(1);
    }

    @Test
    void shouldLogAKeepAliveThatChangesState() {
        final int chunk = fixture.healthyChunk(1, 10 * GIB);
        fixture.connectEm(1, 1);
        fixture.keepAlive(chunk, 1, -1, 10 * GIB, 0);
        final DirectBuffer unchanged = fixture.log.getLast().frame();
        assertThat(answerUnlogged(unchanged)).isZero();

        // A newly reported thin segment is waiting to be measured.
        fixture.report(1, 1, new Row(chunk, Provision.THIN, 1, EXTENT));
        assertThat(answerUnlogged(unchanged)).isEqualTo(MUST_LOG);

        // The keepalive's capacity differs from the stored one.
        fixture.keepAlive(chunk, 1, -1, 20 * GIB, 0);
        assertThat(answerUnlogged(unchanged)).isEqualTo(MUST_LOG);
    }

    @Test
    void shouldNotDisconnectChunksListedInChunksHeard() {
        fixture.healthyChunk(1, 10 * GIB);
        fixture.healthyChunk(2, 10 * GIB);
        for (int second = 0; second < 20; second++) {
            fixture.apply(0, buffer -> {
                final ChunksHeardEncoder alive =
                        new ChunksHeardEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
                alive.wordsCount(1).next().chunks(0b01);
                return alive.encodedLength();
            });
            fixture.tick(1_000);
        }

        assertThat(fixture.status().healthy()).isEqualTo(1);
        assertThat(fixture.status().disconnected()).isEqualTo(1);
    }

    @Test
    void shouldLogEveryKeepAliveAtLevel1() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_1);
        fixture.healthyChunk(1, 10 * GIB);

        assertThat(resendLast()).isEqualTo(MUST_LOG);
    }

    @Test
    void shouldLogThatAnIdleChunkStartsToMeasureItsLoad() {
        fixture.healthyChunk(1, 10 * GIB);
        final UnsafeBuffer frame = new UnsafeBuffer(fixture.log.getLast().frame());
        new KeepAliveEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH).loadMeasured(BooleanType.TRUE);

        assertThat(answerUnlogged(frame)).isEqualTo(MUST_LOG);
        fixture.applyFrame(fixture.sessionId, frame);
        assertThat(answerUnlogged(frame)).isZero();
    }

    /**
     * Offers the last log entry again as an unlogged keepalive. Returns the chunk's row, or {@link #MUST_LOG} if it must
     * be logged.
     */
    private int resendLast() {
        return answerUnlogged(fixture.log.getLast().frame());
    }

    private int answerUnlogged(final DirectBuffer frame) {
        return fixture.engine.answerQuietly(fixture.sessionId, frame, 0, frame.capacity(), fixture.local);
    }

    private KeepAliveReplyDecoder keepAliveReply() {
        return new KeepAliveReplyDecoder().wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
    }
}
