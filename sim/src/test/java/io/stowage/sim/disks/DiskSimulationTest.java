package io.stowage.sim.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.simulation.DiskMistake;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the disk identity invariant (S12) holds under faults, and that its check detects deliberate mistakes. */
class DiskSimulationTest {
    @Test
    @Tag("sized")
    @Tag("slow")
    void shouldKeepTheInvariantUnderEveryKindOfFault() {
        // when
        final List<SimulationResult> results =
                run(1, Boolean.getBoolean("tests.long") ? 200 : 50, DiskSimulation.STEPS / 2);

        // then
        assertThat(violations(results)).isEmpty();
        assertThat(results.stream()
                        .flatMap(result -> result.faults().keySet().stream())
                        .distinct())
                .contains(
                        "address registered by hand",
                        "chunk removed",
                        "chunk restarted",
                        "disk added",
                        "disk cloned",
                        "disk moved",
                        "disk replaced",
                        "disks swapped",
                        "isolation",
                        "maintenance",
                        "node renumbered",
                        "old disk put back",
                        "older copy put back",
                        "server restarted",
                        "state lost");
        assertThat(results).anyMatch(result -> result.seen().containsKey("removed chunk turned away"));
    }

    @Test
    @Tag("long")
    void shouldKeepTheInvariantInThousandsOfHistories() {
        assertThat(violations(run(1, 5_000, DiskSimulation.STEPS))).isEmpty();
    }

    @Test
    void shouldAllowForARestoredRemovalOfAnUnusedChunk() {
        assertThat(violations(run(1007, 1007, DiskSimulation.STEPS))).isEmpty();
    }

    @Test
    void shouldRepeatExactlyWithTheSameSeed() {
        assertThat(DiskSimulation.run(options(7))).isEqualTo(DiskSimulation.run(options(7)));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void shouldFindEveryMistake(final DiskMistake mistake) {
        assertThat(LongStream.rangeClosed(1, 50)
                        .mapToObj(seed -> DiskSimulation.run(options(seed), mistake))
                        .flatMap(result -> result.violations().stream())
                        .anyMatch(violation -> violation.contains("S12")))
                .isTrue();
    }

    private static SimulationOptions options(final long seed) {
        return SimulationOptions.of(seed, DiskSimulation.STEPS);
    }

    private static List<SimulationResult> run(final long from, final long to, final int steps) {
        return LongStream.rangeClosed(from, to)
                .mapToObj(seed -> DiskSimulation.run(options(seed).withSteps(steps)))
                .toList();
    }

    private static List<String> violations(final List<SimulationResult> results) {
        return results.stream()
                .filter(result -> !result.violations().isEmpty())
                .map(result -> "seed " + result.seed() + ": " + result.violations())
                .toList();
    }
}
