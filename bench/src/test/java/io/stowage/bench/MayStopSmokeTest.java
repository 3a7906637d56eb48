package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that a real keeper's stop check answers match a full scan of its table. */
@Tag("slow")
class MayStopSmokeTest {
    @Test
    void shouldGetTheRightAnswers() {
        final JsonNode row = Program.run("bench", "may-stop", "--quick", "--json")
                .json()
                .get("rows")
                .get(0);

        assertThat(row.get("extents").asInt()).isEqualTo(2_000);
        assertThat(row.get("longestStartPollMs").asDouble()).isPositive();
        assertThat(row.get("wrongAnswers").asInt()).isZero();
    }
}
