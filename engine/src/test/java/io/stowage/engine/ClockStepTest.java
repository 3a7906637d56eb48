package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a jump in log time, caused by a clock adjustment or a new leader, neither triggers nor postpones timeouts.
 */
class ClockStepTest {
    private static final int TIMEOUT_SECONDS = 15;

    private final EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void begin() {
        fixture.local.pass(1_800_000_000_000L - fixture.local.nowMs());
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {60, 3_600, 86_400, 400 * 86_400L, -60, -3_600, -86_400, -400 * 86_400L})
    void shouldDetectUnresponsiveChunksAcrossAClockStep(final long seconds) {
        fixture.healthyChunk(1, 10 * GIB);
        fixture.healthyChunk(2, 10 * GIB);
        fixture.tick(1_000);

        // when
        fixture.local.pass(TimeUnit.SECONDS.toMillis(seconds));

        // then only chunk 1 keeps sending keepalives, starting between the clock step and the next tick
        for (int second = 0; second < TIMEOUT_SECONDS - 1; second++) {
            fixture.keepAlive(1, 1, -1, 10 * GIB, 0);
            fixture.tick(1_000);
            assertThat(fixture.status().healthy()).isEqualTo(2);
        }
        fixture.keepAlive(1, 1, -1, 10 * GIB, 0);
        fixture.tick(2_000);
        assertThat(fixture.status().healthy()).isEqualTo(1);

        // then chunk 1 stops too
        fixture.tick(1_000);
        for (int second = 0; second < TIMEOUT_SECONDS; second++) {
            fixture.tick(1_000);
        }
        assertThat(fixture.status().disconnected()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {3_600, -3_600})
    void shouldReachAStableTopologyAcrossAClockStep(final long seconds) {
        fixture.healthyChunk(1, 10 * GIB);
        fixture.tick(1_000);

        fixture.local.pass(TimeUnit.SECONDS.toMillis(seconds));
        for (int minute = 0; minute < 6; minute++) {
            fixture.tick(60_000);
        }

        assertThat(fixture.status().topologyStable()).isEqualTo(BooleanType.TRUE);
    }
}
