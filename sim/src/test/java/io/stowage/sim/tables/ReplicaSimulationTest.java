package io.stowage.sim.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the SDK's reads and writes of replicas under faults. {@code DeclaredFaultsTest} shows that the checks can fail. */
class ReplicaSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 2_000 : 10;

    @Test
    @Tag("sized")
    @Tag("slow")
    void shouldReadTheLastAcknowledgedWriteOrALaterAttempt() {
        final Set<String> events = new TreeSet<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            final SimulationResult result = TableSimulation.run(
                    SimulationOptions.of(seed, TableSimulation.STEPS).without(TableSimulation.WRONG_TABLES));

            assertThat(result.violations()).as("seed %d", seed).isEmpty();
            events.addAll(result.faults().keySet());
            events.addAll(result.seen().keySet());
        }
        assertThat(events)
                .contains("write acknowledged", "read checked", "extent deleted", "extents of 0.7", "drain")
                .contains("direct copy", "adjacent writes joined", "separate writes joined")
                .contains("write checked under the survival rule")
                .contains("request lost", "request late", "request duplicated", "reply lost", "reply late")
                .contains("request served after its end", "reply FENCED", "reply OTHER_GENERATION")
                .contains("copy step or deletion duplicated", "bit flipped", "reply DAMAGED")
                .contains("write torn with its data first", "write torn with its generation first")
                .contains("hung disk", "I/O error", "disk destroyed", "daemon restart", "daemon crash in a write")
                .contains("asynchronous table", "failed commit", "uncertain commit", "generations in memory")
                .contains(
                        "server restore",
                        "crash before a request",
                        "crash during a commit",
                        "takeover",
                        "manager's clock set back");
    }
}
