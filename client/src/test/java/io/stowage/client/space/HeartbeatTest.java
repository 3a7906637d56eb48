package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.frame.OfferCode;
import io.stowage.client.scripted.SentFrames;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PoolsQueryDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeartbeatTest {
    private static final long TENTH_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Connected, with the first heartbeat answered. The next is due in one second. */
    private final EmHarness em =
            new EmHarness(EmHarness.quiet().heartbeatIntervalNs(SECOND_NS).requestTimeoutNs(3 * SECOND_NS)).ready();

    private SentFrames.Frame beat() {
        return em.sent.take(EmHeartbeatDecoder.TEMPLATE_ID);
    }

    private static EmHeartbeatDecoder decoded(final SentFrames.Frame frame) {
        return new EmHeartbeatDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
    }

    private long answeredBeat() {
        final long correlationId = beat().correlationId();
        em.deliver(em.server.heartbeat(correlationId, 1, MigrateStrategy.LOW, false));
        return correlationId;
    }

    @Test
    void shouldTellUrgentNewsAsSoonAsTheChannelTakesIt() {
        em.protocol.wantSlots(CommandKind.ELEVATE, 0, 1);
        em.sent.answerWith(OfferCode.BACK_PRESSURED);
        em.pass(1);

        em.sent.answerWith(1);
        em.pass(1);

        assertThat(em.sent.isNext(EmHeartbeatDecoder.TEMPLATE_ID)).isTrue();
    }

    @Test
    void shouldBeatAtItsInterval() {
        em.pass(SECOND_NS);
        answeredBeat();
        em.pass(SECOND_NS - 1);
        assertThat(em.sent.isEmpty()).isTrue();
        em.pass(1);
        answeredBeat();
    }

    @Test
    void shouldCarryWhatTheApplicationTells() {
        // given
        em.protocol.topologyVersion(17);
        em.pass(SECOND_NS);
        final SentFrames.Frame frame = beat();
        assertThat(decoded(frame).topologyVersion()).isEqualTo(17);
        assertThat(decoded(frame).needsRecover()).isEqualTo(BooleanType.FALSE);
        em.deliver(em.server.heartbeat(frame.correlationId(), 1, MigrateStrategy.LOW, false));

        // when the application reports missing segments
        em.protocol.needsRecover(true);
        em.pass(1);

        // then a heartbeat is sent immediately
        final EmHeartbeatDecoder told = decoded(beat());
        assertThat(told.needsRecover()).isEqualTo(BooleanType.TRUE);
        assertThat(told.quotas().count()).isZero();
        assertThat(told.unusable().count()).isZero();
    }

    @Test
    void shouldTellModesAndVersionsWhenTheyChange() {
        // given the connect reply and the first heartbeat reply
        assertThat(em.listener.news).containsExactly("topology 1 1", "modes LOW SLOW true");
        em.listener.news.clear();

        // when
        em.pass(SECOND_NS);
        em.deliver(em.server.heartbeat(beat().correlationId(), 1, MigrateStrategy.LOW, false));
        em.pass(SECOND_NS);
        em.deliver(em.server.heartbeat(beat().correlationId(), 2, MigrateStrategy.LOW, false));
        em.deliver(em.server.modeChanged(MigrateStrategy.NOT_ALLOWED));
        em.deliver(em.server.modeChanged(MigrateStrategy.NOT_ALLOWED));
        em.deliver(em.server.topologyChanged(2));
        em.deliver(em.server.topologyChanged(3));

        // then
        assertThat(em.listener.news).containsExactly("topology 2 1", "modes NOT_ALLOWED SLOW true", "topology 3 1");
    }

    @Test
    void shouldListThePoolsWheneverTheirModesChange() {
        em.listener.news.clear();
        em.server.modesVersion(1);
        em.pass(SECOND_NS);
        answeredBeat();
        answerPools(1, DrainMode.OFF, 1);

        // when the modes change between two pages
        em.server.modesVersion(2);
        em.deliver(em.server.modeChanged(MigrateStrategy.LOW));
        answerPools(2, DrainMode.SLOW, 0);

        // then all pools are listed again, and only once
        answerPools(1, DrainMode.FAST, 0);
        em.pass(SECOND_NS);
        answeredBeat();
        em.pass(1);
        assertThat(em.sent.isEmpty()).isTrue();
        assertThat(em.listener.news)
                .filteredOn(line -> line.startsWith("pool"))
                .containsExactly("pool 1 OFF", "pool 2 SLOW", "pool 1 FAST");
    }

    @Test
    void shouldListThePoolsAgainAfterALostReply() {
        em.server.modesVersion(1);
        em.deliver(em.server.modeChanged(MigrateStrategy.LOW));
        em.pass(1);
        em.sent.take(PoolsQueryDecoder.TEMPLATE_ID);

        em.pass(5 * SECOND_NS);
        answeredBeat();

        answerPools(1, DrainMode.FAST, 0);
        assertThat(em.listener.news).contains("pool 1 FAST");
    }

    private void answerPools(final int pool, final DrainMode drain, final int next) {
        em.pass(1);
        em.deliver(em.server.pools(em.sent.take(PoolsQueryDecoder.TEMPLATE_ID).correlationId(), pool, drain, next));
    }

    @Test
    void shouldReportWhenTheReplyWantsIt() {
        em.pass(SECOND_NS);
        em.deliver(em.server.heartbeat(beat().correlationId(), 1, MigrateStrategy.LOW, true));
        final EmHarness.Report report = em.report();
        em.accept(report);
        assertThat(em.protocol.isReporting()).isFalse();
    }

    @Test
    void shouldTakeTheReportUnderWayForTheOneThatIsWanted() {
        // given
        em.pass(SECOND_NS);
        final long correlationId = beat().correlationId();
        em.protocol.reportSpace();
        final EmHarness.Report report = em.report();

        // when
        em.deliver(em.server.heartbeat(correlationId, 1, MigrateStrategy.LOW, true));
        em.accept(report);

        // then
        assertThat(em.protocol.isReporting()).isFalse();
    }

    @Test
    void shouldBeatAgainWhenNoReplyComes() {
        // given
        em.pass(SECOND_NS);
        final long lost = beat().correlationId();

        // when
        em.pass(2 * SECOND_NS);
        assertThat(em.sent.isEmpty()).as("it waits for its reply").isTrue();
        em.pass(SECOND_NS);

        // then
        answeredBeat();
        em.deliver(em.server.heartbeat(lost, 9, MigrateStrategy.HIGH, true));
        assertThat(em.protocol.unmatchedReplies()).isEqualTo(1);
        assertThat(em.listener.news).doesNotContain("topology 9 1");
    }

    @Test
    void shouldBeatAtOnceInANewSession() {
        em.pass(SECOND_NS);
        answeredBeat();
        em.reconnect(em.ledger.baseVersion());
        em.pass(TENTH_NS);
        answeredBeat();
    }

    @Test
    void shouldMakeItselfKnownAgainOrStopAsTheReplySays() {
        em.pass(SECOND_NS);
        em.deliver(em.server.command(beat().correlationId(), ResultCode.UNKNOWN_EM, Reason.NONE, 0, 3));
        em.pass(1);
        final long connect = em.sent.take(ConnectEmDecoder.TEMPLATE_ID).correlationId();
        em.deliver(em.server.connectEm(connect, 0, true));
        em.pass(SECOND_NS);
        final long correlationId = beat().correlationId();
        em.deliver(em.server.command(correlationId, ResultCode.FENCED, Reason.SESSION_SUPERSEDED, 8, 7));
        assertThat(em.protocol.state()).isEqualTo(ExtentState.STOPPED);
        assertThat(em.listener.take()).contains("stopped FENCED SESSION_SUPERSEDED");
    }
}
