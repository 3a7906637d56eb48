package io.stowage.sim.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.scenario.ScenarioWriter;
import io.stowage.scenario.log.EntryLog;
import io.stowage.scenario.log.LogEntry;
import io.stowage.scenario.log.Renumbering;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The log of a simulation, written as a scenario and run again, gives the same state. */
@Tag("slow")
class SimulationAsScenarioTest {

    /** Runs whose whole log can be written as a scenario, which cannot express truncated or malformed frames. */
    private static final List<RecordedRun> WHOLE_RUNS = LongStream.rangeClosed(1, 40)
            .mapToObj(seed -> Simulation.record(SimulationOptions.of(seed, 400)))
            .filter(run -> ScenarioWriter.expressibleEntries(run.log()).size()
                    == run.log().size())
            .limit(4)
            .toList();

    static List<RecordedRun> wholeRuns() {
        return WHOLE_RUNS;
    }

    @Test
    void shouldFindRunsThatAScenarioCanFullyExpress() {
        assertThat(wholeRuns()).hasSize(4);
    }

    @ParameterizedTest
    @MethodSource("wholeRuns")
    void shouldGiveTheStateOfTheSimulation(final RecordedRun run) {
        // given
        assertThat(run.result().violations()).isEmpty();

        // when
        final List<String> lines = ScenarioWriter.write(run.log());

        // then
        try (EngineTarget target = new EngineTarget(Limits.small(), false)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            lines.forEach(runner::runLine);
            assertSameEntries(target.log().entries(), run.log());
            assertThat(target.stateHash()).isEqualTo(run.result().stateHash());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13})
    void shouldGiveTheStateOfAnyPartOfALog(final long seed) {
        // given
        final SplittableRandom random = new SplittableRandom(seed);
        final List<LogEntry> part = new ArrayList<>();
        final Set<Integer> kinds = new TreeSet<>();
        for (final LogEntry entry : ScenarioWriter.expressibleEntries(
                Simulation.record(SimulationOptions.of(seed, 300)).log())) {
            if (part.isEmpty() || random.nextInt(3) > 0) {
                part.add(entry);
                kinds.add(entry.templateId());
            }
        }
        final List<LogEntry> numbered = Renumbering.of(part);

        // when
        final EntryLog log = run(ScenarioWriter.write(part));

        // then
        assertSameEntries(log.entries(), numbered);
        try (Engine applied = replay(numbered);
                Engine scenario = log.replay(Limits.small())) {
            assertThat(scenario.stateHash()).isEqualTo(applied.stateHash());
        }
        assertThat(kinds).hasSizeGreaterThan(10);
    }

    private static void assertSameEntries(final List<LogEntry> found, final List<LogEntry> expected) {
        assertThat(found).hasSameSizeAs(expected);
        for (int i = 0; i < found.size(); i++) {
            assertThat(found.get(i).position()).isEqualTo(expected.get(i).position());
            assertThat(found.get(i).timestampMs()).isEqualTo(expected.get(i).timestampMs());
            assertThat(found.get(i).templateId()).isEqualTo(expected.get(i).templateId());
        }
    }

    private static EntryLog run(final List<String> lines) {
        try (EngineTarget target = new EngineTarget(Limits.small(), true)) {
            final ScenarioRunner runner = new ScenarioRunner(target);
            lines.forEach(runner::runLine);
            return target.log();
        }
    }

    private static Engine replay(final List<LogEntry> log) {
        final Engine engine = new Engine(Limits.small(), FeatureLevel.NEWEST);
        log.forEach(entry -> entry.applyTo(engine, io.stowage.engine.command.ReplySink.NONE));
        return engine;
    }
}
