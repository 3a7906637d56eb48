package io.stowage.tools.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.text.ToolException;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SeedRunsTest {
    @Test
    void shouldFailIfASimulationEndsWithAnError() {
        final SeedRuns runs = new SeedRuns(
                () -> OptionalLong.of(7),
                seed -> {
                    throw new AssertionError("broken");
                },
                () -> true);

        assertThatThrownBy(() -> runs.run(1, result -> {}, () -> {}))
                .isInstanceOf(ToolException.class)
                .hasMessageContainingAll("seed 7", "broken");
    }
}
