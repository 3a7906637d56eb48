package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that, by default, one dead host of any size is declared lost after five minutes, while a mass failure gets a
 * longer delay.
 */
class DeadHostTest {
    private static final long CAPACITY = 1L << 40;
    private static final long STEP_MS = 2_000;
    private static final long MINUTE_MS = 60_000;

    @ParameterizedTest(name = "level {0}: of {1} nodes with {2} disks {3} die, {4} in maintenance: lost after {5} min")
    @CsvSource({
        "3, 5,  2, 1, 0,  5",
        "3, 5, 12, 1, 0,  5",
        "3, 4,  2, 1, 0,  5",
        "3, 3, 12, 1, 0,  5",
        "3, 4,  2, 2, 1,  5",
        "3, 10, 4, 2, 0,  5",
        "3, 4,  2, 2, 0, 35",
        "3, 10, 1, 3, 0, 35",
        "2, 5,  2, 1, 0,  5",
        "2, 5,  4, 1, 0, 35",
        "2, 4,  2, 1, 0, 35"
    })
    void shouldDeclareDeadHostsLostAfterTheDelay(
            final int level,
            final int nodes,
            final int disks,
            final int dead,
            final int inMaintenance,
            final int minutes) {
        try (EngineFixture fixture = new EngineFixture(level)) {
            for (int chunk = 0; chunk < nodes * disks; chunk++) {
                fixture.registerChunk("10.0.0." + (1 + chunk / disks), 10_000 + chunk % disks);
                fixture.keepAlive(chunk + 1, 1, -1, CAPACITY, 0);
            }
            for (int node = 1; node <= inMaintenance; node++) {
                fixture.maintenance(node, true);
            }

            long unresponsiveMs = 0;
            while (fixture.status().lost() == 0 && unresponsiveMs < 60 * MINUTE_MS) {
                fixture.tick(STEP_MS);
                unresponsiveMs += STEP_MS;
                for (int chunk = dead * disks; unresponsiveMs % (5 * STEP_MS) == 0 && chunk < nodes * disks; chunk++) {
                    fixture.keepAlive(chunk + 1, 1, -1, CAPACITY, 0);
                }
            }

            assertThat(unresponsiveMs / MINUTE_MS).isEqualTo(minutes);
            assertThat(fixture.status().lost()).isEqualTo((long) (dead - inMaintenance) * disks);
        }
    }
}
