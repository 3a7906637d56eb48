package io.stowage.system.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static final long ALLOWANCE = 10;

    @Test
    void shouldFindASlowLeakBelowLargeCycles() {
        assertThat(isSteady(sample -> sample / 2 + 1_000 * (sample % 7))).isTrue();
    }

    @Test
    void shouldFindALeakThatGrowsInRareSteps() {
        assertThat(isSteady(sample -> 20 * (sample / 40))).isTrue();
    }

    @Test
    void shouldAcceptAWarmUpACycleAndOneStep() {
        assertThat(isSteady(sample -> 1_000 * Math.min(sample, 20))).isFalse();
        assertThat(isSteady(sample -> 1_000 * (sample % 7))).isFalse();
        assertThat(isSteady(sample -> sample < 50 ? 0 : 1_000)).isFalse();
    }

    @Test
    void shouldCountOnlyWhatHasExistedWithoutInterruption() {
        final long ageNs = Survivors.MIN_AGE.toNanos();
        final Survivors<String> survivors = new Survivors<>();
        assertThat(survivors.among(List.of("leaked", "recreated"), 0)).isEmpty();
        assertThat(survivors.among(List.of("leaked", "young"), ageNs - 1)).isEmpty();
        assertThat(survivors.among(List.of("leaked", "young", "recreated"), ageNs))
                .containsExactly("leaked");
    }

    private static boolean isSteady(final LongUnaryOperator figure) {
        return Growth.of(LongStream.range(0, 100).map(figure).boxed().toList()).isSteady(ALLOWANCE);
    }
}
