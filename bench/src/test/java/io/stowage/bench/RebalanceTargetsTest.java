package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that the deterministic balance results meet their targets, and that documented misses get no worse. */
class RebalanceTargetsTest {
    @Test
    @Tag("slow")
    void shouldKeepTheTargetsInSmallClusters() {
        check(Program.run("bench", "rebalance", "--quick", "--json"));
    }

    @Test
    @Tag("long")
    void shouldKeepTheTargetsAtFullSize() {
        check(Program.run("bench", "rebalance", "--json"));
    }

    private static void check(final Program program) {
        assertThat(program.status()).as(program.err() + program.out()).isZero();
        final JsonNode report = program.json();
        assertThat(report.get("balance")).hasSize(15).allSatisfy(RebalanceTargetsTest::checkBalance);
        assertThat(report.get("balance").get(0).get("naive").propertyNames())
                .containsExactly(
                        "even split among extent managers",
                        "shares by holdings, rounded down",
                        "threshold of 10 points",
                        "64 extent managers, each alone");
        assertThat(report.get("ranges"))
                .hasSize(4)
                .allSatisfy(each -> assertThat(each.get("inside").asDouble()).isGreaterThanOrEqualTo(0.95));
    }

    private static void checkBalance(final JsonNode row) {
        final String scenario = row.get("scenario").asString();
        final JsonNode ours = row.get("stowage");
        // The engine knows neither what a thin segment stores, nor which extents a rack lacks.
        final boolean isGuess = scenario.contains("thin") || scenario.contains("too large");
        assertThat(ours.get("moved").asDouble()).isBetween(0.9, isGuess ? 1.04 : 1.02);
        assertThat(ours.get("fullest").asDouble()).isBetween(1.0, 1.01);
        assertThat(ours.get("emptiest").asDouble()).isBetween(0.98, 1.0);
        assertThat(ours.get("periods").asInt()).isBetween(1, isGuess ? 8 : 3);
        assertThat(ours.get("movedTwiceBytes").asLong()).isLessThanOrEqualTo(isGuess ? 16L << 30 : 0);
        assertThat(row.get("idleBytes").asLong()).isZero();
    }
}
