package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that a server replies during a snapshot. The length of its pauses is not checked. */
class SnapshotSmokeTest {
    @Test
    void shouldLoadAServerWithAndWithoutASnapshot() {
        final Program program = Program.run("bench", "snapshot", "--quick", "--json");

        assertThat(program.status()).as(program.err()).isZero();
        final JsonNode report = program.json();
        assertThat(report.get("spaceRows").asLong()).isEqualTo(2 * 4 * 100);
        assertThat(report.get("snapshotBytes").asLong()).isPositive();
        assertThat(report.get("phases").size()).isEqualTo(2);
        for (final JsonNode phase : report.get("phases")) {
            assertThat(phase.get("commands").asLong()).as(phase.toString()).isPositive();
            assertThat(phase.get("longestPauseMs").asDouble())
                    .as(phase.toString())
                    .isPositive();
        }
    }
}
