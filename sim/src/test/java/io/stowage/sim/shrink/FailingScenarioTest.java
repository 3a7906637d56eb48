package io.stowage.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.scenario.log.LogEntry;
import io.stowage.sim.protocol.LogCheck;
import io.stowage.sim.protocol.Simulation;
import io.stowage.sim.simulation.SimulationOptions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the expectation that ends the scenario of a violation. */
class FailingScenarioTest {
    @Test
    void shouldExpectTheEarlierStateHashIfARefusedCommandChangedTheState() {
        final List<LogEntry> log =
                Simulation.record(SimulationOptions.of(1, 50)).log();
        // The first registration represents the faulty command, because it changes the state.
        final int entries =
                log.stream().map(LogEntry::templateId).toList().indexOf(RegisterChunkDecoder.TEMPLATE_ID) + 1;

        final FailingScenario scenario = FailingScenario.of(
                log.subList(0, entries),
                new LogCheck.Outcome(
                        "S7", "S7: a command" + LogCheck.STATE_CHANGED + "1, found 2", entries, Optional.empty()));

        assertThat(scenario.lines().getLast()).startsWith("{\"expect\":{\"stateHash\":");
        assertThat(scenario.note())
                .startsWith("the scenario fails, as it should")
                .contains("stateHash");
    }
}
