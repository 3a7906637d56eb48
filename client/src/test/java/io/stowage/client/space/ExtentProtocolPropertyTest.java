package io.stowage.client.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the real protocol against a naive server, over a network that delays and drops frames and breaks sessions. The
 * application accepts, abandons, defers, frees, removes, converts and repositions at random.
 *
 * <p>After every step, the server counts at least the segments in the application's tables, the last accepted report
 * contains exactly the changes of earlier versions, and every running reposition holds its slots. Whenever nothing is
 * in flight, the server's rows equal the ledger's. After a final report they equal the application's tables, and deltas
 * alone keep them equal.
 */
@Tag("sized")
@Tag("slow")
class ExtentProtocolPropertyTest {
    private static final long MILLI_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Map<String, Integer> SEEN = new TreeMap<>();

    @AfterAll
    static void assertAllCasesWereCovered() {
        assertThat(SEEN)
                .containsKeys(
                        "outcome unknown",
                        "session lost",
                        "another leader",
                        "delta failed LEDGER_MISMATCH",
                        "delta failed NULL_VAL",
                        "rx ended well",
                        "rx failed",
                        "rx given back",
                        "segment given back",
                        "change while a report was on its way",
                        "change without a session",
                        "change of an open version",
                        "in step");
    }

    private static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 20 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNeverUndercountAndEventuallyConverge(final long seed) {
        // given
        final ExtentSimulation world = new ExtentSimulation(seed);
        world.server.faulty(true);
        for (int step = 0; step < 4_000; step++) {
            // when
            world.step();
            // then
            world.actualCountsByGroup()
                    .forEach((group, count) -> assertThat(world.server.counted(group))
                            .as("seed %d step %d: server's count of %s", seed, world.steps, group)
                            .isGreaterThanOrEqualTo(count));
            assertThat(world.server.repositions())
                    .as("seed %d step %d: repositions that hold slots", seed, world.steps)
                    .isGreaterThanOrEqualTo((int) world.running());
            if (world.isInSync()) {
                assertThat(world.server.rows())
                        .as("seed %d step %d: rows of the server", seed, world.steps)
                        .isEqualTo(LedgerModel.reported(world.ledger));
            }
            if (world.server.reports() > 0) {
                assertThat(world.server.lastRows())
                        .as("seed %d: report %d", seed, world.server.lastVersion())
                        .isEqualTo(world.model.below(world.server.lastVersion()));
            }
        }
        // when the faults stop, all requests complete and one more report is sent
        world.stopNetworkFaults();
        world.server.faulty(false);
        settleAndReport(world);
        // then
        assertThat(world.server.hasReservations()).as("seed %d", seed).isFalse();
        assertThat(world.server.rows()).as("seed %d", seed).isEqualTo(world.actualRows());
        assertThat(LedgerModel.held(world.ledger)).as("seed %d", seed).isEqualTo(world.actualRows());
        assertDeltasKeepServerInSync(world, seed);
        assertSlotsAreEventuallyFreed(world, seed);
        world.seen.forEach((what, count) -> SEEN.merge(what, count, Integer::sum));
        assertThat(world.server.reports()).isGreaterThan(20);
        assertThat(world.server.deltas()).isGreaterThan(50);
    }

    private static void assertSlotsAreEventuallyFreed(final ExtentSimulation world, final long seed) {
        world.endRepositions();
        for (int i = 0; i < 5_000 && (world.server.repositions() > 0 || !isQuiet(world)); i++) {
            world.advance(MILLI_NS);
        }
        assertThat(world.server.repositions())
                .as("seed %d: no slot is leaked", seed)
                .isZero();
    }

    private static void settleAndReport(final ExtentSimulation world) {
        for (int i = 0; i < 5_000 && (world.protocol.requestsInFlight() > 0 || !world.connected); i++) {
            world.advance(MILLI_NS);
            world.settle();
        }
        world.protocol.reportSpace();
        for (int i = 0; i < 5_000 && (i == 0 || !isQuiet(world)); i++) {
            world.advance(MILLI_NS);
            world.settle();
        }
        assertThat(isQuiet(world)).isTrue();
    }

    private static boolean isQuiet(final ExtentSimulation world) {
        return !world.protocol.isReporting() && world.protocol.pendingDeltas() == 0;
    }

    private static void assertDeltasKeepServerInSync(final ExtentSimulation world, final long seed) {
        final int reports = world.server.reports();
        final Map<LedgerModel.Key, LedgerModel.Sums> before = new HashMap<>(world.actualRows());
        for (int i = 0; i < 40; i++) {
            world.changeReported();
            world.advance(0);
        }
        for (int i = 0; i < 1_000 && !isQuiet(world); i++) {
            world.advance(0);
        }
        assertThat(world.actualRows()).as("seed %d: something happened", seed).isNotEqualTo(before);
        assertThat(world.server.rows()).as("seed %d", seed).isEqualTo(world.actualRows());
        assertThat(world.server.reports())
                .as("seed %d: no report was needed", seed)
                .isEqualTo(reports);
    }
}
