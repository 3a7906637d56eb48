package io.stowage.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class QuietIdleStrategyTest {
    private boolean isDeserted;
    private final QuietIdleStrategy idle = new QuietIdleStrategy(() -> isDeserted);

    @Test
    void shouldRestSoonAfterWhatCameAloneAndLaterWhereSomebodyAsksAgainAndAgain() {
        final int alone = turnsUntilQuiet();
        idle.idle(1);
        assertThat(idle.isQuiet()).isFalse();
        assertThat(turnsUntilQuiet()).isEqualTo(alone);

        for (int i = 0; i < 10; i++) {
            idle.idle(1);
            for (int turn = 1; turn < alone; turn++) {
                idle.idle(0);
            }
        }
        assertThat(turnsUntilQuiet()).isGreaterThan(5 * alone);

        idle.idle(1);
        assertThat(turnsUntilQuiet()).isEqualTo(alone);
    }

    @Test
    void shouldPauseLongerOnlyWhileNoClientHasASession() {
        assertThat(LongStream.generate(idle::nextParkNs).limit(10)).containsOnly(900_000L);

        isDeserted = true;
        assertThat(LongStream.generate(idle::nextParkNs).limit(5))
                .containsExactly(1_800_000L, 3_600_000L, 7_200_000L, 10_000_000L, 10_000_000L);
        idle.idle(1);
        assertThat(idle.nextParkNs()).isEqualTo(1_800_000L);

        isDeserted = false;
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
