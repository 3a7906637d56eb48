package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Stall stall = new Stall(0);

    @Test
    void shouldGiveACallTwoMinutesWhileItsDeviceIsBusy() {
        for (long nowNs = 0; nowNs < 120 * SECOND; nowNs += 4 * SECOND) {
            assertThat(stall.measureNs(nowNs, nowNs)).isLessThanOrEqualTo(4 * SECOND);
            stall.onProgress(nowNs);
        }

        assertThat(stall.measureNs(120 * SECOND, 120 * SECOND)).isEqualTo(120 * SECOND);
    }

    @Test
    void shouldKeepACallOverdueUntilItReturns() {
        assertThat(stall.measureNs(25 * SECOND, 25 * SECOND)).isEqualTo(25 * SECOND);

        stall.onProgress(30 * SECOND);
        assertThat(stall.measureNs(31 * SECOND, 31 * SECOND)).isEqualTo(31 * SECOND);

        // The call returns, and the next one starts at once on a busy device.
        assertThat(stall.measureNs(0, 40 * SECOND)).isZero();
        stall.onProgress(55 * SECOND);
        assertThat(stall.measureNs(25 * SECOND, 65 * SECOND)).isEqualTo(10 * SECOND);
    }
}
