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
import io.stowage.engine.state.RulesLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a keepalive that changes nothing is answered without a log entry. One {@code ChunksHeard} entry records
 * the liveness of all such chunks.
 */
class QuietKeepAliveTest {
    private static final int NOBODY = -1;

    private EngineFixture fixture = new EngineFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldAnswerWhatChangesNothingWithTheFenceOfTheLog() {
        // given
        final int chunk = fixture.healthyChunk(1, 10 * GIB);
        final long fence = keepAliveReply().fence();
        final long before = fixture.engine.stateHash();

        // when
        final int heard = again();

        // then
        assertThat(heard).isZero();
        assertThat(keepAliveReply().fence()).isEqualTo(fence);
        assertThat(fixture.engine.stateHash()).isEqualTo(before);
        assertThat(chunk).isEqualTo(1);
    }

    @Test
    void shouldLeaveToTheLogWhatIsNew() {
        final int chunk = fixture.healthyChunk(1, 10 * GIB);
        fixture.connectEm(1, 1);
        fixture.keepAlive(chunk, 1, -1, 10 * GIB, 0);
        final DirectBuffer quiet = fixture.log.getLast().frame();
        assertThat(answered(quiet)).isZero();

        // A newly reported thin segment is waiting to be measured.
        fixture.report(1, 1, new Row(chunk, Provision.THIN, 1, EXTENT));
        assertThat(answered(quiet)).isEqualTo(NOBODY);

        // The keepalive's capacity differs from the stored one.
        fixture.keepAlive(chunk, 1, -1, 20 * GIB, 0);
        assertThat(answered(quiet)).isEqualTo(NOBODY);
    }

    @Test
    void shouldNotTakeForSilentWhoWasHeard() {
        fixture.healthyChunk(1, 10 * GIB);
        fixture.healthyChunk(2, 10 * GIB);
        for (int second = 0; second < 20; second++) {
            fixture.apply(0, buffer -> {
                final ChunksHeardEncoder heard =
                        new ChunksHeardEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
                heard.wordsCount(1).next().chunks(0b01);
                return heard.encodedLength();
            });
            fixture.tick(1_000);
        }

        assertThat(fixture.status().healthy()).isEqualTo(1);
        assertThat(fixture.status().disconnected()).isEqualTo(1);
    }

    @Test
    void shouldLeaveEveryKeepAliveToTheLogAtTheFirstLevel() {
        fixture.close();
        fixture = new EngineFixture(RulesLevel.V0_1);
        fixture.healthyChunk(1, 10 * GIB);

        assertThat(again()).isEqualTo(NOBODY);
    }

    @Test
    void shouldLogThatAnIdleChunkStartsToMeasureItsLoad() {
        fixture.healthyChunk(1, 10 * GIB);
        final UnsafeBuffer frame = new UnsafeBuffer(fixture.log.getLast().frame());
        new KeepAliveEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH).loadMeasured(BooleanType.TRUE);

        assertThat(answered(frame)).isEqualTo(NOBODY);
        fixture.applyFrame(fixture.sessionId, frame);
        assertThat(answered(frame)).isZero();
    }

    /**
     * Offers the last log entry again as an unlogged keepalive. Returns the chunk's row, or {@link #NOBODY} if it must
     * be logged.
     */
    private int again() {
        return answered(fixture.log.getLast().frame());
    }

    private int answered(final DirectBuffer frame) {
        return fixture.engine.answerQuietly(fixture.sessionId, frame, 0, frame.capacity(), fixture.local);
    }

    private KeepAliveReplyDecoder keepAliveReply() {
        return new KeepAliveReplyDecoder().wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
    }
}
