package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that small losses are fully rebuilt within the slot limits, and no faster than the bandwidth allows. */
class RecoverSmokeTest {
    @Test
    void shouldRebuildEveryLoss() {
        final Program program = Program.run("bench", "recover", "--quick", "--ems", "3", "--json");

        assertThat(program.json().get("results").findValuesAsString("scenario"))
                .containsExactly("A", "B", "C", "D", "E", "EC", "EC8", "F", "G");
        for (final JsonNode result : program.json().get("results")) {
            assertThat(result.get("copies").asInt()).as(result.toString()).isPositive();
            assertThat(result.get("mostSlots").asInt())
                    .as(result.toString())
                    .isBetween(1, result.get("slots").asInt());
            for (final JsonNode time : result.get("time")) {
                assertThat(time.asDouble()).as(result.toString()).isBetween(1.0, 100.0);
            }
            result.get("runs").forEach(RecoverSmokeTest::check);
        }
    }

    private static void check(final JsonNode run) {
        // A cap is a mean, so a short rebuild can beat it with the bytes that the nodes have saved.
        if (run.get("cap").isNull()) {
            assertThat(run.get("seconds").asDouble())
                    .as(run.toString())
                    .isGreaterThanOrEqualTo(run.get("boundSeconds").asDouble());
        }
        switch (run.get("setup").asString()) {
            case "tutorial" ->
                assertThat(run.get("timeouts").asInt()).as(run.toString()).isZero();
            case "own-default" ->
                assertThat(run.get("mostCopies").asInt())
                        .as(run.toString())
                        .isEqualTo(16 * run.get("keepers").asInt());
            case "capped" ->
                assertThat(run.get("cap").get("peakShare").asDouble())
                        .as(run.toString())
                        .isStrictlyBetween(0.0, 1.0);
            default -> {}
        }
    }
}
