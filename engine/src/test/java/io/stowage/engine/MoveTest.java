package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.MoveFixture.Answer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of a move's destination, and when a move is refused or must wait for a slot. */
class MoveTest {
    private final MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    @Test
    void shouldNotGoUphill() {
        fleet.chunks(40, "a");
        fleet.chunks(80, "b", "c", "d", "e");
        fleet.report();

        assertThat(fleet.move(1, 2, 3)).isEqualTo(new Answer(ResultCode.NO_SPACE, Reason.MOVE_UPHILL, 0));
    }

    @Test
    void shouldLetAnExtentManagerMoveAmongChunksThatAreAboutAsFull() {
        fleet.chunks(77, "a");
        fleet.chunks(80, "b", "c", "d");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
    }

    @Test
    void shouldGoUphillForABetterSpread() {
        fleet.chunks(40, "a", "a", "b");
        fleet.chunks(80, "c");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
    }

    @Test
    void shouldFillANewChunkAndWaitForItsSlots() {
        for (int i = 0; i < 30; i++) {
            fleet.chunks(80, "r" + i);
        }
        fleet.chunks(0, "new");
        fleet.report();

        for (int i = 1; i <= 8; i++) {
            assertThat(fleet.move(i, i + 10, i + 20).destination()).isEqualTo(31);
        }
        assertThat(fleet.move(9, 19, 29).result()).isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.told).containsExactly(MoveFixture.EM);
        assertThat(fleet.move(9, 19, 29).destination()).isEqualTo(31);
    }

    @Test
    void shouldGoToTheChunkThatIsNamedUpToTheHighWaterMark() {
        fleet.chunks(80, "a", "b", "c");
        fleet.chunks(10, "d");
        fleet.chunks(89, "e");
        fleet.report();

        assertThat(preferring(5).destination()).isEqualTo(5);
        assertThat(preferring(5).destination()).isEqualTo(4);
    }

    private Answer preferring(final int chunk) {
        return fleet.ask(MoveFixture.EM, RepositionKind.MIGRATE, item -> item.prefer(chunk), 1, 2, 3);
    }

    @Test
    void shouldLowerTheSpreadOnlyOffAChunkThatLeaves() {
        fleet.chunks(50, "a", "b", "c");
        fleet.chunks(0, "b");
        fleet.report();

        assertThat(fleet.move(1, 2, 3)).isEqualTo(new Answer(ResultCode.NO_DOMAIN, Reason.MOVE_LOWERS_SPREAD, 0));
        assertThat(preferring(4).reason()).isEqualTo(Reason.MOVE_LOWERS_SPREAD);
        fleet.remove(1);
        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
    }

    @Test
    void shouldKeepTheMajorityInThePreferredZone() {
        fleet.chunk("home", "a", 100, 80);
        fleet.chunk("home", "b", 100, 80);
        fleet.chunk("away", "c", 100, 80);
        fleet.chunk("home", "d", 100, 50);
        fleet.chunk("third", "e", 100, 0);
        fleet.report();

        assertThat(fleet.ask(MoveFixture.EM, RepositionKind.MIGRATE, item -> item.preferZone(1), 1, 2, 3)
                        .destination())
                .isEqualTo(4);
        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(5);
    }

    @Test
    void shouldEmptyAChunkIntoTheRoomThatItsRebuildWouldGet() {
        fleet.chunks(95, "a", "b", "c", "d");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).result()).isEqualTo(ResultCode.NO_SPACE);
        fleet.remove(1);
        for (int i = 0; i < 4; i++) {
            assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
        }
        assertThat(fleet.move(1, 2, 3).result()).isEqualTo(ResultCode.NO_SPACE);
    }

    @Test
    void shouldTellOfAFreeSlotWhoRebuildsThenWhoDrainsThenWhoMoves() {
        fleet.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
        fleet.chunks(50, "a", "b", "c", "d");
        fleet.chunks(0, "e");
        fleet.report();
        IntStream.of(2, 3, 4).forEach(em -> fleet.connectEm(em, 1));
        fleet.remove(3);
        fleet.maintenance(1, true);
        fleet.maintenance(4, true);
        assertThat(fleet.move(1, 2).destination()).isEqualTo(5);
        fleet.maintenance(1, false);

        assertThat(fleet.ask(2, RepositionKind.MIGRATE, item -> {}, 2, 1).result())
                .isEqualTo(ResultCode.NO_SLOT);
        assertThat(fleet.ask(3, RepositionKind.MIGRATE, item -> {}, 3, 1, 2).result())
                .isEqualTo(ResultCode.NO_SLOT);
        assertThat(fleet.ask(4, RepositionKind.RECOVER, item -> item.redundancyLeft((short) 254), 0, 3, 1, 2)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.told).containsOnly(4);

        fleet.told.clear();
        assertThat(fleet.ask(4, RepositionKind.RECOVER, item -> {}, 0, 3, 1, 2).destination())
                .isEqualTo(5);
        fleet.endAll(4);
        assertThat(fleet.told).contains(3).doesNotContain(2);
    }

    @Test
    void shouldKeepAwayFromAChunkAtWhichARebuildWaits() {
        fleet.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
        fleet.chunks(50, "a", "b");
        fleet.chunks(0, "c");
        fleet.report();
        fleet.ask(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2);
        fleet.ask(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2);
        assertThat(fleet.ask(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        fleet.chunks(0, "d");

        // Both sources have a free slot, and so has the new chunk.
        assertThat(fleet.move(1, 2).result()).isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.move(1, 2).destination()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"3, 90, MOVE_UPHILL", "4, 90, NONE", "4, 91, MOVE_UPHILL"})
    void shouldGoExactlyFivePointsUphill(final int level, final int fuller, final Reason reason) {
        try (MoveFixture three = new MoveFixture(level)) {
            three.chunks(85, "a");
            three.chunks(10, "b");
            three.chunks(fuller, "c");
            three.report();

            assertThat(three.move(1, 2).reason()).isEqualTo(reason);
        }
    }
}
