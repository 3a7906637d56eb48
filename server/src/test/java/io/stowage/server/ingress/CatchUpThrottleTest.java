package io.stowage.server.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CatchUpThrottleTest {
    private static final long DEMAND = 3 << 20;
    private static final long ENTRY = 1 << 10;

    private final CatchUpThrottle throttle = new CatchUpThrottle();
    private long nowMs;
    private long logPosition;
    private long slice;

    @Test
    void shouldFollowTheFollowerDownToAThirdOfTheEarlierRate() {
        for (int i = 0; i < 300; i++) {
            assertThat(admittedInSlice(CatchUpThrottle.NONE)).isEqualTo(DEMAND);
        }
        admittedInSlice(0);

        assertThat(admittedInSlice(4 << 20)).isEqualTo(2 << 20);
        assertThat(admittedInSlice(4 << 20)).isEqualTo(DEMAND / 3);
        assertThat(throttle.admits(0)).as("another session's first reservation").isTrue();
        assertThat(admittedInSlice(CatchUpThrottle.NONE)).isEqualTo(DEMAND);
    }

    @Test
    void shouldLeaveALightLoadAlone() {
        throttle.refill(nowMs, 0, 0);

        assertThat(admittedInSlice(0)).isEqualTo(CatchUpThrottle.MIN_PER_SLICE * ENTRY);
    }

    @Test
    void shouldNotLetAMemberThatKeepsFailingThrottleForLong() {
        long throttledMs = 0;
        for (int i = 0; i < 6_000; i++) {
            throttledMs +=
                    admittedInSlice(i % 50 == 0 ? CatchUpThrottle.NONE : 0) < DEMAND ? CatchUpThrottle.SLICE_MS : 0;
        }

        assertThat(throttledMs).isBetween(CatchUpThrottle.DEADLINE_MS, CatchUpThrottle.DEADLINE_MS + nowMs / 10);
    }

    private long admittedInSlice(final long followerPosition) {
        nowMs += CatchUpThrottle.SLICE_MS;
        assertThat(throttle.isDue(nowMs)).isTrue();
        throttle.refill(nowMs, logPosition, followerPosition);
        long bytes = 0;
        for (; bytes < DEMAND && throttle.admits(slice); bytes += ENTRY) {
            slice = throttle.onAdmitted();
            logPosition += ENTRY;
        }
        return bytes;
    }
}
