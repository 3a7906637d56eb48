package io.stowage.server.cluster.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that cluster time converges gradually and monotonically when the wall clock jumps forwards or backwards. */
class SlewingClockTest {
    private static final long BEGIN_MS = 1_000_000;

    private long epochMs = BEGIN_MS;
    private long nowNs;
    private final SlewingClock clock = new SlewingClock(() -> epochMs, () -> nowNs);

    private long after(final long ms) {
        epochMs += ms;
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        return clock.time();
    }

    @Test
    void shouldFollowWallClock() {
        assertThat(after(0)).isEqualTo(BEGIN_MS);
        assertThat(after(1_500)).isEqualTo(BEGIN_MS + 1_500);
    }

    @Test
    void shouldSpeedUpAfterForwardJump() {
        epochMs += 60_000;

        assertThat(after(1_000)).isEqualTo(BEGIN_MS + 1_100);
        assertThat(after(10_000_000)).isEqualTo(epochMs);
    }

    @Test
    void shouldSlowDownAfterBackwardJump() {
        epochMs -= 60_000;

        assertThat(after(1_000)).isEqualTo(BEGIN_MS + 900);
        long last = clock.time();
        for (int i = 0; i < 100; i++) {
            final long next = after(1);
            assertThat(next).isGreaterThanOrEqualTo(last);
            last = next;
        }
        assertThat(after(10_000_000)).isEqualTo(epochMs);
    }
}
