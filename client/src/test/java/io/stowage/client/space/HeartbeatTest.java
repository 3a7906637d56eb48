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
    private final EmHarness em = new EmHarness(
                    EmHarness.manualSettings().heartbeatIntervalNs(SECOND_NS).requestTimeoutNs(3 * SECOND_NS))
            .ready();

    private SentFrames.Frame takeHeartbeat() {
        return em.sent.take(EmHeartbeatDecoder.TEMPLATE_ID);
    }

    private static EmHeartbeatDecoder decoded(final SentFrames.Frame frame) {
        return new EmHeartbeatDecoder().wrapAndApplyHeader(frame.buffer(), 0, frame.header());
    }

    private long replyToHeartbeat() {
        final long correlationId = takeHeartbeat().correlationId();
        em.deliver(em.server.heartbeat(correlationId, 1, MigrateStrategy.LOW, false));
        return correlationId;
    }

    @Test
    void shouldSendAnUrgentHeartbeatOnceBackPressureEnds() {
        em.protocol.wantSlots(CommandKind.ELEVATE, 0, 1);
        em.sent.offerResult(OfferCode.BACK_PRESSURED);
        em.advanceTime(1);

        em.sent.offerResult(1);
        em.advanceTime(1);

        assertThat(em.sent.isNext(EmHeartbeatDecoder.TEMPLATE_ID)).isTrue();
    }

    @Test
    void shouldSendHeartbeatsAtTheInterval() {
        em.advanceTime(SECOND_NS);
        replyToHeartbeat();
        em.advanceTime(SECOND_NS - 1);
        assertThat(em.sent.isEmpty()).isTrue();
        em.advanceTime(1);
        replyToHeartbeat();
    }

    @Test
    void shouldIncludeTheApplicationsState() {
        // given
        em.protocol.topologyVersion(17);
        em.advanceTime(SECOND_NS);
        final SentFrames.Frame frame = takeHeartbeat();
        assertThat(decoded(frame).topologyVersion()).isEqualTo(17);
        assertThat(decoded(frame).needsRecover()).isEqualTo(BooleanType.FALSE);
        em.deliver(em.server.heartbeat(frame.correlationId(), 1, MigrateStrategy.LOW, false));

        // when the application reports missing segments
        em.protocol.needsRecover(true);
        em.advanceTime(1);

        // then a heartbeat is sent immediately
        final EmHeartbeatDecoder heartbeat = decoded(takeHeartbeat());
        assertThat(heartbeat.needsRecover()).isEqualTo(BooleanType.TRUE);
        assertThat(heartbeat.quotas().count()).isZero();
        assertThat(heartbeat.unusable().count()).isZero();
    }

    @Test
    void shouldNotifyOnlyOfChangedModesAndVersions() {
        // given the connect reply and the first heartbeat reply
        assertThat(em.listener.clusterUpdates).containsExactly("topology 1 1", "modes LOW SLOW true");
        em.listener.clusterUpdates.clear();

        // when
        em.advanceTime(SECOND_NS);
        em.deliver(em.server.heartbeat(takeHeartbeat().correlationId(), 1, MigrateStrategy.LOW, false));
        em.advanceTime(SECOND_NS);
        em.deliver(em.server.heartbeat(takeHeartbeat().correlationId(), 2, MigrateStrategy.LOW, false));
        em.deliver(em.server.modeChanged(MigrateStrategy.NOT_ALLOWED));
        em.deliver(em.server.modeChanged(MigrateStrategy.NOT_ALLOWED));
        em.deliver(em.server.topologyChanged(2));
        em.deliver(em.server.topologyChanged(3));

        // then
        assertThat(em.listener.clusterUpdates)
                .containsExactly("topology 2 1", "modes NOT_ALLOWED SLOW true", "topology 3 1");
    }

    @Test
    void shouldListThePoolsWheneverTheirModesChange() {
        em.listener.clusterUpdates.clear();
        em.server.modesVersion(1);
        em.advanceTime(SECOND_NS);
        replyToHeartbeat();
        answerPools(1, DrainMode.OFF, 1);

        // when the modes change between two pages
        em.server.modesVersion(2);
        em.deliver(em.server.modeChanged(MigrateStrategy.LOW));
        answerPools(2, DrainMode.SLOW, 0);

        // then all pools are listed again, and only once
        answerPools(1, DrainMode.FAST, 0);
        em.advanceTime(SECOND_NS);
        replyToHeartbeat();
        em.advanceTime(1);
        assertThat(em.sent.isEmpty()).isTrue();
        assertThat(em.listener.clusterUpdates)
                .filteredOn(line -> line.startsWith("pool"))
                .containsExactly("pool 1 OFF", "pool 2 SLOW", "pool 1 FAST");
    }

    @Test
    void shouldListThePoolsAgainAfterALostReply() {
        em.server.modesVersion(1);
        em.deliver(em.server.modeChanged(MigrateStrategy.LOW));
        em.advanceTime(1);
        em.sent.take(PoolsQueryDecoder.TEMPLATE_ID);

        em.advanceTime(5 * SECOND_NS);
        replyToHeartbeat();

        answerPools(1, DrainMode.FAST, 0);
        assertThat(em.listener.clusterUpdates).contains("pool 1 FAST");
    }

    private void answerPools(final int pool, final DrainMode drain, final int next) {
        em.advanceTime(1);
        em.deliver(em.server.pools(em.sent.take(PoolsQueryDecoder.TEMPLATE_ID).correlationId(), pool, drain, next));
    }

    @Test
    void shouldReportWhenTheReplyWantsIt() {
        em.advanceTime(SECOND_NS);
        em.deliver(em.server.heartbeat(takeHeartbeat().correlationId(), 1, MigrateStrategy.LOW, true));
        final EmHarness.Report report = em.report();
        em.accept(report);
        assertThat(em.protocol.isReporting()).isFalse();
    }

    @Test
    void shouldSatisfyAReportRequestWithTheReportInFlight() {
        // given
        em.advanceTime(SECOND_NS);
        final long correlationId = takeHeartbeat().correlationId();
        em.protocol.reportSpace();
        final EmHarness.Report report = em.report();

        // when
        em.deliver(em.server.heartbeat(correlationId, 1, MigrateStrategy.LOW, true));
        em.accept(report);

        // then
        assertThat(em.protocol.isReporting()).isFalse();
    }

    @Test
    void shouldSendAnotherHeartbeatAfterATimeout() {
        // given
        em.advanceTime(SECOND_NS);
        final long lost = takeHeartbeat().correlationId();

        // when
        em.advanceTime(2 * SECOND_NS);
        assertThat(em.sent.isEmpty()).as("it waits for its reply").isTrue();
        em.advanceTime(SECOND_NS);

        // then
        replyToHeartbeat();
        em.deliver(em.server.heartbeat(lost, 9, MigrateStrategy.HIGH, true));
        assertThat(em.protocol.unmatchedReplies()).isEqualTo(1);
        assertThat(em.listener.clusterUpdates).doesNotContain("topology 9 1");
    }

    @Test
    void shouldSendAHeartbeatImmediatelyInANewSession() {
        em.advanceTime(SECOND_NS);
        replyToHeartbeat();
        em.reconnect(em.ledger.baseVersion());
        em.advanceTime(TENTH_NS);
        replyToHeartbeat();
    }

    @Test
    void shouldReconnectOnUnknownEmAndStopWhenFenced() {
        em.advanceTime(SECOND_NS);
        em.deliver(em.server.command(takeHeartbeat().correlationId(), ResultCode.UNKNOWN_EM, Reason.NONE, 0, 3));
        em.advanceTime(1);
        final long connect = em.sent.take(ConnectEmDecoder.TEMPLATE_ID).correlationId();
        em.deliver(em.server.connectEm(connect, 0, true));
        em.advanceTime(SECOND_NS);
        final long correlationId = takeHeartbeat().correlationId();
        em.deliver(em.server.command(correlationId, ResultCode.FENCED, Reason.SESSION_SUPERSEDED, 8, 7));
        assertThat(em.protocol.state()).isEqualTo(ExtentState.STOPPED);
        assertThat(em.listener.take()).contains("stopped FENCED SESSION_SUPERSEDED");
    }
}
