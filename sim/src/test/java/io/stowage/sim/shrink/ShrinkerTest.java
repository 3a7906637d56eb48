package io.stowage.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.sim.mutation.Fault;
import io.stowage.sim.mutation.FaultyRun;
import io.stowage.sim.mutation.MutationCheck;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.Mistake;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that failures shrink to short scenarios that fail on the faulty engine and pass on the correct one. */
@Tag("sized")
@Tag("slow")
class ShrinkerTest {
    private static final int STEPS = 2_000;
    private static final int SEEDS = 40;

    private static Stream<String> faults() {
        return Stream.of("fence-ignored", "dropped-thin-forgotten", "prioritized-not-counted", "feasible-refused")
                .limit(Boolean.getBoolean("tests.long") ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void shouldShrinkAFaultOfTheEngineToAShortScenario(final String name) {
        // given
        final Fault fault = MutationCheck.fault(name);
        final FaultyRun run = fault.open();
        final long seed = LongStream.rangeClosed(1, SEEDS)
                .filter(candidate -> !run.firstViolation(candidate, STEPS).isEmpty())
                .findFirst()
                .orElseThrow();

        // when
        final ShrunkFailure shrunk = fault.openShrinker()
                .shrink(seed, STEPS, progress -> assertThat(progress).startsWith("shrinking: "))
                .orElseThrow();

        // then
        System.out.println(
                name + ": " + shrunk.arguments() + "\n" + String.join("\n", shrunk.scenario()) + "\n" + shrunk.note());
        assertThat(shrunk.note()).startsWith("the scenario fails, as it should: line ");
        assertThat(shrunk.scenario()).hasSizeBetween(5, 40);
        runOnCorrectEngine(shrunk);
    }

    @Test
    void shouldReportWhenTheLogAloneViolatesNoInvariant() {
        // given
        final SimulationOptions broken = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> SimulationOptions.of(seed, STEPS).with(Mistake.FORGOTTEN_SEGMENT))
                .filter(options -> !Simulation.run(options).violations().isEmpty())
                .findFirst()
                .orElseThrow();
        final int steps = Simulation.run(broken).steps();

        // when
        final ShrunkFailure shrunk = Shrinker.shrink(broken, progress -> {}).orElseThrow();

        // then
        assertThat(shrunk.scenario()).isEmpty();
        assertThat(shrunk.note()).contains("can be checked only with the extent tables and disks");
        assertThat(shrunk.arguments()).contains("--mistake FORGOTTEN_SEGMENT");
        final String[] words = shrunk.arguments().split(" ", -1);
        assertThat(Integer.parseInt(words[3])).isLessThanOrEqualTo(steps);
    }

    @Test
    void shouldNotShrinkAPassingRun() {
        assertThat(Shrinker.shrink(SimulationOptions.of(1, 50), progress -> {})).isEmpty();
    }

    private static void runOnCorrectEngine(final ShrunkFailure shrunk) {
        try (EngineTarget target = new EngineTarget(Limits.small(), true)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            shrunk.scenario().forEach(runner::runLine);
        }
    }
}
