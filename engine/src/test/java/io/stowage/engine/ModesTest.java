package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.ModeChangedDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the hysteresis of the migrate, sink and elevate modes. They tighten immediately, but relax only three
 * percentage points below the threshold and, except for {@code FAST}, after a minute.
 */
class ModesTest {
    private final MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    @Test
    void shouldSinkHarderAndStopElevatingAsThePerformanceTierFills() {
        fleet.addChunks(0, "a");

        assertThat(modesAt(29, 1)).isEqualTo("LOW OFF TRUE");
        assertThat(modesAt(30, 1)).isEqualTo("LOW SLOW TRUE");
        assertThat(modesAt(65, 1)).isEqualTo("MEDIUM NORMAL TRUE");
        assertThat(modesAt(76, 1)).isEqualTo("HIGH NORMAL FALSE");
        assertThat(modesAt(90, 1)).isEqualTo("VERY_HIGH FAST FALSE");
    }

    @Test
    void shouldNotFlap() {
        fleet.addChunks(0, "a");
        modesAt(80, 1);
        fleet.events.clear();

        assertThat(modesAt(78, 600)).isEqualTo("HIGH FAST FALSE");
        assertThat(fleet.events).doesNotContain(ModeChangedDecoder.TEMPLATE_ID);
        assertThat(modesAt(76, 1)).isEqualTo("HIGH NORMAL FALSE");
        assertThat(fleet.events).containsOnlyOnce(ModeChangedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldDelayLeavingEveryModeExceptFast() {
        fleet.addChunks(0, "a");
        modesAt(80, 1);
        fleet.events.clear();

        assertThat(modesAt(76, 1)).isEqualTo("HIGH NORMAL FALSE");
        assertThat(modesAt(10, 57)).isEqualTo("HIGH NORMAL FALSE");
        assertThat(fleet.events).containsOnlyOnce(ModeChangedDecoder.TEMPLATE_ID);
    }

    /**
     * Keeps both tiers {@code percent} full for the given time, and returns the migrate, drain and elevate modes as
     * text.
     */
    private String modesAt(final int percent, final int seconds) {
        final KeepAliveWriter alive = fleet.local.keepAlive(fleet.sender(Role.CHUNK, 1, 1), -1);
        alive.tier(Tier.CAPACITY, 100 * EngineFixture.GIB).thinUsedNormal(percent * EngineFixture.GIB);
        alive.tier(Tier.PERFORMANCE, 100 * EngineFixture.GIB).thinUsedNormal(percent * EngineFixture.GIB);
        fleet.local.require(fleet.local.submit(alive.encodedLength()));
        fleet.advanceSeconds(seconds);
        fleet.heartbeat(MoveFixture.EM, false);
        final EmHeartbeatReplyDecoder reply = fleet.local.reply(new EmHeartbeatReplyDecoder());
        assertThat(reply.performanceLoadPpm()).isEqualTo(percent * 10_000L);
        return reply.migrate() + " " + reply.drain() + " " + reply.elevate();
    }
}
