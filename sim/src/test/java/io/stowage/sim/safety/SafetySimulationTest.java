package io.stowage.sim.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the invariants of the safety simulation hold, and that its histories reach the cases that matter.
 * {@code DeclaredFaultsTest} shows that the checks can fail.
 */
class SafetySimulationTest {
    @Test
    @Tag("slow")
    void shouldKeepTheInvariantsAndCoverTheCommonEvents() {
        final List<String> wanted = List.of(
                "survival known",
                "survival not known",
                "survival checked for a late report",
                "stop: yes",
                "stop: no",
                "stop: not known",
                "stop held: yes",
                "step under a held yes",
                "stop refused: stop lock held",
                "stop basis: counted",
                "stop basis: inferred",
                "move granted: SPREAD",
                "move granted: LOCALITY",
                "move granted: BALANCE",
                "extent sunk",
                "extent elevated",
                "extent pinned",
                "extent unpinned",
                "sink mode: FAST",
                "stale segment rebuilt",
                "prefetched placement checked",
                "spread of a conversion checked",
                "application call threw",
                "application call failed",
                "application call hung",
                "segments wiped",
                "missed write",
                "copy dropped",
                "deletion dropped",
                "node moved",
                "granted under the rule",
                "rule yielded to an outage",
                "refused: SURVIVAL_DOMAIN_FULL",
                "move granted for the rule",
                "replica dropped under the rule",
                "operator died",
                "frame lost",
                "session cut");
        final Set<String> occurred = new TreeSet<>();

        for (long seed = 1; seed <= 6 || (seed <= 60 && !occurred.containsAll(wanted)); seed++) {
            occurred.addAll(run(seed, seed));
        }

        assertThat(occurred).containsAll(wanted);
    }

    @Test
    @Tag("long")
    void shouldKeepTheInvariantsInThousandsOfHistories() {
        assertThat(run(1, 3_000))
                .contains(
                        "backup restored",
                        "request refused after a restore",
                        "repair needs the other tier",
                        "chunk of a conversion lost",
                        "finding checked",
                        "extent made thin",
                        "server restarted",
                        "extent manager of another version",
                        "held nodes rebooted",
                        "stop basis: degraded",
                        "stop basis: others unavailable",
                        "stop basis: several segments",
                        "stop basis: single segments",
                        "stop basis: too old",
                        "stop basis: unresponsive");
    }

    @ParameterizedTest(name = "seed {0}: {4}")
    @CsvSource({
        "623, 200, 12, 2, a table exception aborted the poll while an allocation was overdue",
        "29, 200, 12, 2, no finding although the policy of every extent failed",
        "500, 200, 12, 2, a pin waits because critical hosts would lower its spread",
        "1817, 200, 12, 2, a delayed sink lowered the spread although it was no longer urgent",
        "697, 800, 18, 3, a refresh without a destination blocked that of another stale replica",
        "1261, 240, 18, 3, the locality check counted unmeasured thin segments in full",
        "2490, 800, 18, 3, the spread check ignored prefetched placements in the limit for pinned data",
        "514, 800, 18, 3, retries of a rebuild without a destination suspended balance",
        "1378, 800, 18, 3, the stock check ignored that the first allocation waits for the listings",
        "851, 800, 18, 3, a small and empty chunk blocked spread repair into its zone",
    })
    @Tag("slow")
    void shouldKeepTheInvariantsInHistoriesThatOnceFailed(
            final long seed, final int steps, final int chunks, final int ems, final String bug) {
        assertThat(SafetySimulation.run(SimulationOptions.of(seed, steps)
                                .withFleet(chunks, ems)
                                .without(PoolRules.WITH_RULE))
                        .violations())
                .as(bug)
                .isEmpty();
    }

    @Test
    void shouldRepeatExactlyWithTheSameSeed() {
        final SimulationOptions options = SafetySimulation.options(7).withSteps(200);

        assertThat(SafetySimulation.run(options)).isEqualTo(SafetySimulation.run(options));
    }

    /** Asserts that no history violates an invariant, and returns the names of the faults and events that occurred. */
    private static Set<String> run(final long firstSeed, final long lastSeed) {
        final List<SimulationResult> results = LongStream.rangeClosed(firstSeed, lastSeed)
                .mapToObj(seed -> SafetySimulation.run(SafetySimulation.options(seed)))
                .toList();
        final Set<String> occurred = new TreeSet<>();
        final List<String> violations = new ArrayList<>();
        for (final SimulationResult result : results) {
            result.violations().forEach(violation -> violations.add("seed " + result.seed() + ", " + violation));
            occurred.addAll(result.faults().keySet());
            occurred.addAll(result.seen().keySet());
        }
        assertThat(violations).isEmpty();
        return occurred;
    }
}
