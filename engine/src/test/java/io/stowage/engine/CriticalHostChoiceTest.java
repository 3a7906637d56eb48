package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.RepositionKind;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that zone preference and spread decide which of several critical hosts receives a rebuild. Feature level 3
 * takes the first.
 */
class CriticalHostChoiceTest {
    private static final int HUGE = 1_000_000;

    @ParameterizedTest
    @CsvSource({FeatureLevel.V0_3 + ", 3", FeatureLevel.V0_4 + ", 4"})
    void shouldNotPutAllReplicasIntoThePreferredZone(final int level, final int destination) {
        try (MoveFixture fleet = new MoveFixture(level)) {
            fleet.chunk("a", "r1", 40, 0);
            fleet.chunk("a", "r2", 40, 0);
            fleet.chunk("a", "r3", HUGE, 0);
            fleet.chunk("b", "r4", HUGE, 0);
            fleet.chunk("b", "r5", 40, 0);
            fleet.chunk("b", "r6", 40, 0);

            assertThat(fleet.requestReposition(
                                    MoveFixture.EM, RepositionKind.RECOVER, item -> item.preferZone(1), 6, 1, 2)
                            .destination())
                    .isEqualTo(destination);
            assertThat(fleet.requestReposition(
                                    MoveFixture.EM, RepositionKind.RECOVER, item -> item.preferZone(1), 2, 1, 5)
                            .destination())
                    .as("the preferred zone lacks its majority")
                    .isEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({FeatureLevel.V0_3 + ", 1", FeatureLevel.V0_4 + ", 2"})
    void shouldKeepRacksApartBesideManySmallHosts(final int level, final int destination) {
        final Limits limits = new Limits(512, 64, 2, 512, 4, 64, 64, 64);
        try (MoveFixture fleet = new MoveFixture(limits, level)) {
            fleet.chunk("z", "a", HUGE, 0);
            fleet.chunk("z", "b", HUGE, 0);
            fleet.addChunks(0, "a", "c");
            for (int i = 0; i < 300; i++) {
                fleet.addChunks(0, "d");
            }

            assertThat(fleet.requestReposition(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 5, 3, 4)
                            .destination())
                    .isEqualTo(destination);
        }
    }
}
