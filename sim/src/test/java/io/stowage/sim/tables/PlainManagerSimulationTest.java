package io.stowage.sim.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the server protects a manager without a keeper. {@code DeclaredFaultsTest} shows that the checks can fail. */
class PlainManagerSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 2_000 : 30;

    @Test
    @Tag("sized")
    void shouldApproveNoRemovalOrStopOnAWrongTable() {
        final Set<String> events = new TreeSet<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            final SimulationResult result = TableSimulation.run(
                    SimulationOptions.of(seed, TableSimulation.STEPS).without(TableSimulation.KEEPER));

            assertThat(result.violations()).as("seed %d", seed).isEmpty();
            events.addAll(result.faults().keySet());
            events.addAll(result.seen().keySet());
        }
        assertThat(events)
                .contains("empty table", "earlier table", "repeated incarnation", "manager crash in a drain")
                .contains("disk removed", "removal refused", "stop: YES", "stop: NOT_KNOWN", "stop: PENDING")
                .contains("loss within the tolerance", "right table back", "loss accepted");
    }
}
