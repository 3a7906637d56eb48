package io.stowage.client.space;

import static io.stowage.client.space.EmHarness.MIB;
import static io.stowage.client.space.EmHarness.SECOND_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.Tier;
import org.junit.jupiter.api.Test;

/**
 * Tests that the SDK stops an application's copies before the server reassigns their slots, or else as soon as it
 * learns that they expired.
 */
class SlotLeaseTest {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final long TIMEOUT_MS = 30_000;

    private final EmHarness em = new EmHarness();

    private long startCopy(final long timeoutMs) {
        em.server.expireSlots(timeoutMs, 0);
        em.ready();
        em.advanceTime(100 * SECOND_NS);
        em.protocol.repositions().add(Reposition.recover(THICK, 99).sources(1));
        em.protocol.poll(em.nowNs);
        em.deliver(em.server.repositionReserved(
                em.sent.take(ReserveForRepositionDecoder.TEMPLATE_ID).correlationId(), MIB, 5));
        em.listener.take();
        return em.server.lastReposition();
    }

    @Test
    void shouldStopCopiesAfterTheSessionTimeout() {
        final long number = startCopy(TIMEOUT_MS);
        em.protocol.preloadCommands(CommandKind.ELEVATE, 0, 1);
        em.protocol.onDisconnected();

        em.advanceTime(30 * SECOND_NS);
        assertThat(em.listener.take()).isEmpty();
        em.advanceTime(1);
        assertThat(em.listener.take()).containsExactly("stop " + number, "stop commands");

        // The server's later notice of the expiry causes no second callback.
        em.server.expireSlots(TIMEOUT_MS, number);
        em.reconnect(1);
        assertThat(em.listener.take()).noneMatch(event -> event.startsWith("stop"));
    }

    @Test
    void shouldStopCopiesThatExpiredWhileTheClockWasPaused() {
        final long number = startCopy(TIMEOUT_MS);

        em.server.expireSlots(TIMEOUT_MS, number);
        em.reconnect(1);

        assertThat(em.listener.take()).contains("stop " + number);
    }

    @Test
    void shouldRenewSlotsEvenIfHeartbeatsAreDisabled() {
        startCopy(TIMEOUT_MS);

        for (int i = 0; i < 10; i++) {
            em.advanceTime(10 * SECOND_NS);
            em.deliver(em.server.heartbeat(
                    em.sent.take(EmHeartbeatDecoder.TEMPLATE_ID).correlationId(), 1, MigrateStrategy.LOW, false));
        }

        assertThat(em.listener.take()).noneMatch(event -> event.startsWith("stop"));
    }

    @Test
    void shouldStopNothingIfSlotsNeverExpire() {
        startCopy(0);

        em.advanceTime(3_600 * SECOND_NS);

        assertThat(em.listener.take()).isEmpty();
        assertThat(em.sent.isEmpty()).isTrue();
    }
}
