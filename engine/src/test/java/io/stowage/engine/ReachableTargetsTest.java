package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.RepositionKind;
import io.stowage.engine.MoveFixture.MoveReply;
import io.stowage.engine.state.FeatureLevel;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that balance finishes even if targets computed from byte totals would be unreachable because of extent widths
 * or zone preferences.
 */
class ReachableTargetsTest {
    @ParameterizedTest
    @CsvSource({"3, 24.4", "4, 20.4"})
    void shouldNotLetOneWideExtentSetTheTargets(final int level, final double target) {
        try (MoveFixture fleet = new MoveFixture(level)) {
            fleet.addChunks(26, "c", "c");
            fleet.addChunks(25, "c", "c");
            fleet.addChunks(51, "a", "b", "b");
            fleet.addChunks(50, "a");
            fleet.addChunks(0, "c");
            fleet.widths = 1L << 3 | 1L << 5;
            fleet.report();

            assertThat(fleet.targets().getLast()).isEqualTo(target);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, BLOCKED", "4, EVEN"})
    void shouldEvenOutEachZoneWhereExtentsPreferOne(final int level, final BalanceState end) {
        try (MoveFixture fleet = new MoveFixture(level)) {
            for (int i = 0; i < 9; i++) {
                fleet.chunk(i < 4 ? "a" : "b", "r", 100, i < 4 ? 80 : i < 8 ? 40 : 0);
            }
            fleet.report();

            for (int period = 0; period < 20; period++) {
                fleet.nextPlan().forEach((source, segments) -> move(fleet, source, segments));
                fleet.report();
            }

            assertThat(fleet.balanceStatus().state()).isEqualTo(end);
            if (level >= FeatureLevel.V0_4) {
                assertThat(List.copyOf(fleet.held.values()).subList(4, 9)).allMatch(held -> held >= 30 && held <= 34);
                assertThat(fleet.targets().getFirst()).isEqualTo(80);
                assertThat(fleet.nextPlan()).isEmpty();

                fleet.chunk("a", "r", 100, 0);
                assertThat(fleet.nextPlan()).containsKeys(1, 2, 3, 4);
            }
        }
    }

    /** Tries to move segments off {@code source} for balance. Every extent has two segments in its preferred zone. */
    private static void move(final MoveFixture fleet, final int source, final long segments) {
        final int[] siblings = source <= 4 ? new int[] {source % 4 + 1, 5} : new int[] {1, 2};
        for (int i = 0; i < segments; i++) {
            final MoveReply answer = fleet.requestReposition(
                    MoveFixture.EM,
                    RepositionKind.MIGRATE,
                    item -> item.forBalance(BooleanType.TRUE).preferZone(1),
                    source,
                    siblings);
            if (answer.destination() != 0) {
                fleet.completeMove(source, answer.destination());
            }
        }
    }
}
