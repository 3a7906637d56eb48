package io.stowage.server.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushLatencyTest {
    private static final long MS = 1_000_000;
    private final FlushLatency latency = new FlushLatency(1_000 * MS);
    private long nowNs;

    @Test
    void shouldIgnoreOccasionalStalls() {
        for (int i = 0; i < 10; i++) {
            assertThat(isSlowAfter(3_000)).isFalse();
            assertThat(isSlowAfter(200, 1, 200, 1)).isFalse();
        }
    }

    @Test
    void shouldCountFrequentStallsAndRecoverGradually() {
        assertThat(isSlowAfter(3_000, 1, 3_000)).isTrue();
        assertThat(isSlowAfter(1, 1, 1, 1, 1)).isTrue();
        assertThat(isSlowAfter(1)).isFalse();
    }

    @Test
    void shouldCountAFlushWhileItHangsOrIsRetried() {
        latency.begin(0);
        latency.begin(4_000 * MS);

        assertThat(latency.isSlow(5_000 * MS)).isFalse();
        assertThat(latency.isSlow(7_000 * MS)).isTrue();
        assertThat(latency.micros(7_000 * MS)).isEqualTo(7_000_000);
    }

    private boolean isSlowAfter(final long... durationsMs) {
        for (final long ms : durationsMs) {
            latency.begin(nowNs);
            latency.complete(nowNs + ms * MS);
            nowNs += (ms + 1_000) * MS;
        }
        return latency.isSlow(nowNs);
    }
}
