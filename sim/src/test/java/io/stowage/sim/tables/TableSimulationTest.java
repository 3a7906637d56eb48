package io.stowage.sim.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no operator's mistake loses a write. {@code DeclaredFaultsTest} shows that the checks can fail. */
class TableSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 2_000 : 10;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("sized")
    @Tag("slow")
    void shouldKeepEveryWriteThroughEveryMistake(final boolean hasIdentity) {
        final Map<String, Long> counts = new TreeMap<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            final SimulationOptions options =
                    SimulationOptions.of(seed, TableSimulation.STEPS).without(TableSimulation.REPLICAS);
            final SimulationResult result =
                    TableSimulation.run(hasIdentity ? options : options.without(TableSimulation.IDENTITY));
            assertThat(result.violations()).as("seed %d", seed).isEmpty();
            result.faults().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
            result.seen().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        }
        System.out.println(counts);
        assertThat(counts)
                .containsKeys(
                        "earlier table",
                        "empty table",
                        hasIdentity ? "foreign table" : "reused ID",
                        "two managers, right table",
                        "frozen manager",
                        "disk rolled back",
                        "interrupted write",
                        "copy dropped",
                        "write dropped",
                        "deletion dropped",
                        "server restore",
                        "disk removed",
                        "conversion",
                        "table lost",
                        "asynchronous table",
                        "failed commit",
                        "uncertain commit",
                        "table outage",
                        "crash with pending changes",
                        "rebuild: FOUND",
                        "extent read back");
    }

    /**
     * Two of these reuse the generation of a write. One removes a drained chunk during a rebuild, and in one a disk loses
     * a copy just after it has listed it.
     */
    @ParameterizedTest
    @ValueSource(longs = {378, 1018, 1067, 1791})
    void shouldPassRareHistoriesWithoutAnIdentity(final long seed) {
        final SimulationOptions options = SimulationOptions.of(seed, TableSimulation.STEPS);

        assertThat(TableSimulation.run(options.without(TableSimulation.IDENTITY))
                        .violations())
                .isEmpty();
    }

    @Test
    void shouldPassWithRestoresBeforeAndAfterARebuild() {
        final SimulationOptions options = SimulationOptions.of(1901, TableSimulation.STEPS);

        final SimulationResult result = TableSimulation.run(options.without(TableSimulation.REPLICAS));

        assertThat(result.violations()).isEmpty();
    }

    @Test
    void shouldRepeatAHistoryFromItsSeed() {
        final SimulationOptions options = SimulationOptions.of(1, TableSimulation.STEPS);

        final SimulationResult result = TableSimulation.run(options);

        assertThat(result).isEqualTo(TableSimulation.run(options));
        assertThat(result.seen()).as("both histories").containsKeys("extent read back", "read checked");
    }
}
