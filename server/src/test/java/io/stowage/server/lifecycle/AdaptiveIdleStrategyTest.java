package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AdaptiveIdleStrategyTest {
    private boolean hasNoSessions;
    private final AdaptiveIdleStrategy idle = new AdaptiveIdleStrategy(() -> hasNoSessions);

    @Test
    void shouldParkSoonAfterSingleRequestAndLaterAfterABurst() {
        final int afterSingleRequest = turnsUntilQuiet();
        idle.idle(1);
        assertThat(idle.isQuiet()).isFalse();
        assertThat(turnsUntilQuiet()).isEqualTo(afterSingleRequest);

        for (int i = 0; i < 10; i++) {
            idle.idle(1);
            for (int turn = 1; turn < afterSingleRequest; turn++) {
                idle.idle(0);
            }
        }
        assertThat(turnsUntilQuiet()).isGreaterThan(5 * afterSingleRequest);

        idle.idle(1);
        assertThat(turnsUntilQuiet()).isEqualTo(afterSingleRequest);
    }

    @Test
    void shouldPauseLongerOnlyWhileNoClientHasASession() {
        assertThat(LongStream.generate(idle::nextParkNs).limit(10)).containsOnly(900_000L);

        hasNoSessions = true;
        assertThat(LongStream.generate(idle::nextParkNs).limit(5))
                .containsExactly(1_800_000L, 3_600_000L, 7_200_000L, 10_000_000L, 10_000_000L);
        idle.idle(1);
        assertThat(idle.nextParkNs()).isEqualTo(1_800_000L);

        hasNoSessions = false;
        assertThat(idle.nextParkNs()).isEqualTo(900_000L);
    }

    private int turnsUntilQuiet() {
        int turns = 0;
        while (!idle.isQuiet()) {
            idle.idle(0);
            turns++;
        }
        return turns;
    }
}
