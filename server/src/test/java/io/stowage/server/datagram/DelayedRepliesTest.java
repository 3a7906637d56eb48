package io.stowage.server.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.DatagramDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a real chunk client against a fake leader and follower, with delayed replies, lost replies and infrequent
 * polls. Time is simulated.
 */
class DelayedRepliesTest {
    private static final long STEP_MS = 10;

    /** Round trips until the first acknowledgement: two for the handshake, two registrations and a keepalive. */
    private static final int ROUND_TRIPS = 5;

    private final LossyDatagramServer leader = new LossyDatagramServer();
    private final LossyDatagramServer follower = new LossyDatagramServer();
    private final List<String> errors = new ArrayList<>();
    private long nowMs;
    private long pollIntervalMs = STEP_MS;
    private int acks;
    private int peers;
    private ChunkClient client = client(new SessionContext());

    DelayedRepliesTest() throws IOException {
        follower.listener.isServing = false;
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        leader.close();
        follower.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {600, 1_800, 7_000})
    void shouldAcceptDelayedReplies(final long delayMs) throws IOException {
        leader.delayNs = TimeUnit.MILLISECONDS.toNanos(delayMs);

        run(ROUND_TRIPS * (delayMs + 2 * STEP_MS));
        assertThat(acks).isPositive();

        run(30_000);
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000, 6_000})
    void shouldMakeProgressWithInfrequentPolls(final long intervalMs) throws IOException {
        pollIntervalMs = intervalMs;

        run(ROUND_TRIPS * intervalMs + STEP_MS);
        assertThat(acks).isEqualTo(1);

        run(30_000);
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldTolerateLostSessionEventAndTwoLostAcks() throws IOException {
        lose(SessionEventDecoder.TEMPLATE_ID, 1);
        run(1_000);
        assertThat(acks).isEqualTo(1);

        lose(DatagramDecoder.TEMPLATE_ID, 2);
        run(4_000);
        assertThat(acks).isGreaterThan(1);
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4_000})
    void shouldDetectUnresponsiveLeaderInFiveSeconds(final long firstDelayMs) throws IOException {
        leader.delayNs = TimeUnit.MILLISECONDS.toNanos(firstDelayMs);
        run(ROUND_TRIPS * firstDelayMs);
        leader.delayNs = 0;
        run(20_000);
        acks = 0;
        while (acks < 2) {
            run(STEP_MS);
        }
        leader.shouldDrop = templateId -> true;

        run(4_900);
        assertThat(errors).isEmpty();
        run(200);
        assertThat(errors).containsExactly("session lost: the server has stopped responding; check that it is running");
        follower.listener.isServing = true;
        run(400);
        assertThat(acks).as("by the next leader").isEqualTo(3);
    }

    @Test
    void shouldSendKeepAliveLargerThanEarlierOnes() throws IOException {
        run(1_000);
        peers = 60;
        run(2_000);

        assertThat(acks).isEqualTo(2);
    }

    @Test
    void shouldNameTheStepThatFailed() throws IOException {
        leader.shouldDrop = templateId -> templateId == SessionEventDecoder.TEMPLATE_ID;
        assertThat(nextError())
                .contains("(AWAIT_SESSION_EVENT): the server sent its challenge but no authentication result");

        leader.shouldDrop = templateId -> true;
        assertThat(nextError()).contains("(AWAIT_CHALLENGE): a member answered, but no leader did");

        follower.shouldDrop = templateId -> true;
        assertThat(nextError()).contains("(AWAIT_CHALLENGE): no response to the request");
    }

    @Test
    void shouldReceiveRefusalDetail() throws IOException {
        client.close();
        client = client(new SessionContext().clusterId(new UUID(3, 4)));

        assertThat(nextError()).contains("this server belongs to cluster " + DatagramListenerFixture.CLUSTER);
    }

    private void lose(final int lostTemplateId, final int count) {
        final AtomicInteger left = new AtomicInteger(count);
        leader.shouldDrop = templateId -> templateId == lostTemplateId && left.getAndDecrement() > 0;
    }

    private String nextError() throws IOException {
        while (errors.isEmpty()) {
            run(STEP_MS);
        }
        return errors.removeFirst();
    }

    private void run(final long durationMs) throws IOException {
        assertThat(nowMs).as("the time that a test may take").isLessThan(120_000);
        for (final long endMs = nowMs + durationMs; nowMs < endMs; nowMs += STEP_MS) {
            if (nowMs % pollIntervalMs == 0) {
                client.poll();
            }
            leader.serve(nowNs());
            follower.serve(nowNs());
        }
    }

    private long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    private ChunkClient client(final SessionContext session) {
        return ChunkClient.asyncConnect(new ChunkClient.Context()
                .withoutStoredId()
                .session(session.channel("datagram:" + follower.endpoint() + "," + leader.endpoint())
                        .secretSupplier(DatagramListenerFixture.SECRET::clone)
                        .incarnation(1)
                        .nanoClock(this::nowNs)
                        .errorHandler(error -> errors.add(String.valueOf(error.getMessage()))))
                .registration(new ChunkRegistration("n", "10.0.0.1", "z", "r", "", 10_201, "", 0, 0))
                .probe(measurement -> {
                    measurement.tier(Tier.CAPACITY, 1L << 40, 0, 0, 0);
                    for (int peer = 1; peer <= peers; peer++) {
                        measurement.peer(peer, 100, 0);
                    }
                })
                .listener(new ChunkListener() {
                    @Override
                    public void onAck(
                            final long fence, final Health health, final AdminState state, final Isolation isolation) {
                        acks++;
                    }
                }));
    }
}
