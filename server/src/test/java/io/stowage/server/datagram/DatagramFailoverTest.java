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
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a chunk whose leader stops replying, in simulated time. */
class DatagramFailoverTest implements ChunkListener {
    private final List<String> errors = new ArrayList<>();
    private final LossyDatagramServer leader = new LossyDatagramServer();
    private final LossyDatagramServer follower = new LossyDatagramServer();
    private long nowNs;
    private int acks;
    private int followerReplies;
    private final ChunkClient chunk = ChunkClient.asyncConnect(new ChunkClient.Context()
            .withoutStoredId()
            .session(new SessionContext()
                    .channel("datagram:" + leader.endpoint() + "," + follower.endpoint())
                    .secretSupplier(DatagramListenerFixture.SECRET::clone)
                    .incarnation(1)
                    .nanoClock(() -> nowNs)
                    .errorHandler(error -> errors.add(error.toString())))
            .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201))
            .probe(measurement -> measurement.capacity(Tier.CAPACITY, 1L << 40))
            .listener(this));

    DatagramFailoverTest() throws IOException {}

    /** Runs until a keepalive is due. The leader then still accepts handshakes, as it does during a snapshot. */
    @BeforeEach
    void pauseTheLeader() throws IOException {
        follower.listener.isServing = false;
        follower.shouldDrop = _ -> {
            followerReplies++;
            return false;
        };
        run(5_990);
        assertThat(acks).isEqualTo(3);
        assertThat(followerReplies).isOne();
        leader.shouldDrop = template -> template == DatagramDecoder.TEMPLATE_ID;
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(chunk, leader, follower);
    }

    @Test
    void shouldMoveAsSoonAsAnotherMemberLeads() throws IOException {
        run(1_300);
        follower.listener.isServing = true;
        run(200);

        assertThat(acks).isEqualTo(4);
        assertThat(errors).singleElement().asString().contains("another member has taken over");
        assertThat(follower.listener.sessionCount).isOne();
    }

    @Test
    void shouldKeepItsSessionAndStopAskingAfterAPause() throws IOException {
        run(1_900);
        leader.shouldDrop = _ -> false;
        run(20_000);

        assertThat(errors).isEmpty();
        assertThat(leader.listener.sessionCount).isOne();
        assertThat(followerReplies).isBetween(2, 10);
    }

    @Override
    public void onAck(final long fence, final Health health, final AdminState state, final Isolation isolation) {
        acks++;
    }

    private void run(final int durationMs) throws IOException {
        for (int ms = 0; ms < durationMs; ms += 5) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(5);
            chunk.poll();
            leader.serve(nowNs);
            follower.serve(nowNs);
        }
    }
}
