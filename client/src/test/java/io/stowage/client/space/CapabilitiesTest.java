package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ChunkCapabilitiesEnabledEncoder;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MigrateStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** An extent manager learns the enabled capabilities from connect replies, heartbeat replies and events, each change once. */
class CapabilitiesTest {
    private final EmHarness em = new EmHarness(EmHarness.manualSettings().heartbeatIntervalNs(SECOND_NS));

    private int heartbeatReply() {
        em.advanceTime(SECOND_NS);
        return em.server.heartbeat(
                em.sent.take(EmHeartbeatDecoder.TEMPLATE_ID).correlationId(), 1, MigrateStrategy.LOW, false);
    }

    @Test
    void shouldLearnWhatWasEnabledBeforeItConnected() {
        em.server.capabilities(2, 5);
        em.ready();

        assertThat(em.listener.clusterUpdates).containsOnlyOnce("capabilities 2", "chunk capabilities 5");
    }

    @Test
    void shouldLearnOfAChangeFromTheEventOrTheNextHeartbeat() {
        em.ready().listener.clusterUpdates.clear();
        final UnsafeBuffer event = new UnsafeBuffer(new byte[64]);
        new ChunkCapabilitiesEnabledEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .capabilities(1);

        em.protocol.onFrame(event, 0, event.capacity(), em.nowNs);
        assertThat(em.listener.clusterUpdates).contains("chunk capabilities 1");

        em.listener.clusterUpdates.clear();
        em.server.capabilities(0, 1);
        em.deliver(heartbeatReply());
        em.server.capabilities(0, -1);
        em.deliver(heartbeatReply());
        assertThat(em.listener.clusterUpdates).containsExactly("chunk capabilities -1");
    }
}
