package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeartbeatTimesTest {
    private static final long MS = 1_000_000;
    private static final long CHECK_NS = 25 * MS;

    private final HeartbeatTimes times = new HeartbeatTimes(0);

    @Test
    void shouldSleepLongerOnlyUntilOwnHeartbeatIsDue() {
        assertThat(times.sleepNs(0, CHECK_NS)).isEqualTo(50 * MS);
        times.onReceived(60 * MS);
        assertThat(times.sleepNs(60 * MS, CHECK_NS)).isEqualTo(41 * MS);
        assertThat(times.sleepNs(110 * MS, CHECK_NS)).isEqualTo(CHECK_NS);
    }

    @Test
    void shouldSkipNoCheckWhilePeersAreSilent() {
        times.onSent(100 * MS);
        assertThat(times.sleepNs(100 * MS, CHECK_NS)).isEqualTo(CHECK_NS);
        times.onReceived(100 * MS);
        assertThat(times.sleepNs(100 * MS, CHECK_NS)).isEqualTo(50 * MS);
    }

    @Test
    void shouldHoldDriverBackOnlyOnceIfHeartbeatIsNeverSent() {
        assertThat(times.becameDue(0, 50 * MS, CHECK_NS)).isFalse();
        assertThat(times.becameDue(50 * MS, 100 * MS, CHECK_NS)).isTrue();
        assertThat(times.becameDue(100 * MS, 125 * MS, CHECK_NS)).isFalse();
    }
}
