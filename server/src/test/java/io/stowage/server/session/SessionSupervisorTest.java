package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.config.IdleStrategyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a session ends whose client has closed its subscription, while its last requests may still be unread. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SessionSupervisorTest {
    private static final String CHANNEL = "aeron:ipc";
    private static final int STREAM = 1;

    private final List<EndReason> ended = new ArrayList<>();
    private MediaDriver driver;
    private Aeron aeron;
    private SessionSupervisor supervisor;
    private Session session;

    @BeforeEach
    void openSessionAndCloseItsSubscription() {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnShutdown(true)
                .sharedIdleStrategy(IdleStrategyKind.SLEEP.create())
                .threadingMode(ThreadingMode.SHARED));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        supervisor = new SessionSupervisor(
                aeron,
                new SessionContext(),
                new SessionTable(),
                new SessionEvents(1, 2, 1_024, () -> 0),
                new EndRecorder(),
                LangUtil::rethrowUnchecked);
        final ClientClaim claim = new ClientClaim(1, 1, 2, Role.OPERATOR, 0, 1);
        final ResponseChannel channel = Objects.requireNonNull(ResponseChannel.parse(CHANNEL));
        session = new Session(
                1,
                new Origin(CHANNEL),
                new ConnectAttempt(1, claim, channel, STREAM, ""),
                new ReplyBufferPool(1 << 20));
        session.nonce(new byte[SessionProof.NONCE_LENGTH]);
        session.client(new AuthenticatedClient(
                new AuthenticatedClient.Key(
                        ClientIdentity.NONE, Role.OPERATOR, "", MessageHeaderDecoder.SCHEMA_VERSION),
                1));

        final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
        try (Subscription _ = aeron.addSubscription(CHANNEL, STREAM)) {
            supervisor.connect(session, 0);
            while (session.state() == SessionState.CONNECTING) {
                idle.idle(supervisor.doWork(0));
            }
            supervisor.open(session);
        }
        while (session.replies().isConnected()) {
            idle.idle();
        }
        assertThat(session.isOpen()).isTrue();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldReadTheCloseMessageAfterAReplyFoundNoSubscriber() {
        supervisor.send(session, new UnsafeBuffer(new byte[8]), 0, 8);
        supervisor.doWork(1);
        supervisor.end(session, EndReason.CLOSED_BY_CLIENT, 2);

        assertThat(ended).containsExactly(EndReason.CLOSED_BY_CLIENT);
    }

    @Test
    void shouldReadTheCloseMessageAfterATickFoundNoSubscriber() {
        supervisor.tick(1);
        supervisor.end(session, EndReason.CLOSED_BY_CLIENT, 2);

        assertThat(ended).containsExactly(EndReason.CLOSED_BY_CLIENT);
    }

    @Test
    void shouldReadTheCloseMessageBehindOtherRequests() {
        for (int nowNs = 1; nowNs <= 3; nowNs++) {
            session.onFrameReceived(nowNs);
            supervisor.tick(nowNs);
        }
        supervisor.end(session, EndReason.CLOSED_BY_CLIENT, 4);

        assertThat(ended).containsExactly(EndReason.CLOSED_BY_CLIENT);
    }

    @Test
    void shouldEndTheSessionIfNoCloseMessageFollows() {
        supervisor.tick(1);
        supervisor.tick(1 + SessionSupervisor.CLOSE_WAIT_NS);

        assertThat(ended).containsExactly(EndReason.RESPONSE_LOST);
    }

    @Test
    void shouldEndTheSessionEvenIfItsClientKeepsSending() {
        supervisor.tick(1);
        session.onFrameReceived(1 + SessionSupervisor.CLOSE_WAIT_NS);
        supervisor.tick(1 + SessionSupervisor.CLOSE_WAIT_NS);

        assertThat(ended).containsExactly(EndReason.RESPONSE_LOST);
    }

    private final class EndRecorder implements SessionListener {
        @Override
        public void onOpened(final Session opened) {}

        @Override
        public void onRefused(final Session refused, final Refusal why) {}

        @Override
        public void onEnded(final Session gone, final EndReason why, final boolean wasOpen) {
            ended.add(why);
        }
    }
}
