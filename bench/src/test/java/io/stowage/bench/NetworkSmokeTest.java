package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that exactly the nodes with a degraded network are isolated. */
class NetworkSmokeTest {
    @Test
    void shouldIsolateOnlyDegradedNodes() {
        final Program program = Program.run("bench", "network", "--quick", "--json");

        assertThat(program.json().get("results")).hasSize(5);
        for (final JsonNode result : program.json().get("results")) {
            assertThat(result.get("wronglyIsolated").asInt())
                    .as(result.toString())
                    .isZero();
            assertThat(result.get("found").asInt())
                    .as(result.toString())
                    .isEqualTo(result.get("sick").asInt());
        }
    }
}
