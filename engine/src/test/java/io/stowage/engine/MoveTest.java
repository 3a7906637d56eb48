package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.MoveFixture.MoveReply;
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
    void shouldNotMoveToAMuchFullerChunk() {
        fleet.addChunks(40, "a");
        fleet.addChunks(80, "b", "c", "d", "e");
        fleet.report();

        assertThat(fleet.move(1, 2, 3)).isEqualTo(new MoveReply(ResultCode.NO_SPACE, Reason.MOVE_UPHILL, 0));
    }

    @Test
    void shouldAllowMovesBetweenSimilarlyFullChunks() {
        fleet.addChunks(77, "a");
        fleet.addChunks(80, "b", "c", "d");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
    }

    @Test
    void shouldMoveToAFullerChunkForBetterSpread() {
        fleet.addChunks(40, "a", "a", "b");
        fleet.addChunks(80, "c");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
    }

    @Test
    void shouldFillANewChunkAndWaitForItsSlots() {
        for (int i = 0; i < 30; i++) {
            fleet.addChunks(80, "r" + i);
        }
        fleet.addChunks(0, "new");
        fleet.report();

        for (int i = 1; i <= 8; i++) {
            assertThat(fleet.move(i, i + 10, i + 20).destination()).isEqualTo(31);
        }
        assertThat(fleet.move(9, 19, 29).result()).isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.notifiedOfSlots).containsExactly(MoveFixture.EM);
        assertThat(fleet.move(9, 19, 29).destination()).isEqualTo(31);
    }

    @Test
    void shouldUseThePreferredChunkUpToTheHighWaterMark() {
        fleet.addChunks(80, "a", "b", "c");
        fleet.addChunks(10, "d");
        fleet.addChunks(89, "e");
        fleet.report();

        assertThat(preferring(5).destination()).isEqualTo(5);
        assertThat(preferring(5).destination()).isEqualTo(4);
    }

    private MoveReply preferring(final int chunk) {
        return fleet.requestReposition(MoveFixture.EM, RepositionKind.MIGRATE, item -> item.prefer(chunk), 1, 2, 3);
    }

    @Test
    void shouldReduceSpreadOnlyForADrain() {
        fleet.addChunks(50, "a", "b", "c");
        fleet.addChunks(0, "b");
        fleet.report();

        assertThat(fleet.move(1, 2, 3)).isEqualTo(new MoveReply(ResultCode.NO_DOMAIN, Reason.MOVE_LOWERS_SPREAD, 0));
        assertThat(preferring(4).reason()).isEqualTo(Reason.MOVE_LOWERS_SPREAD);
        fleet.startDrain(1);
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

        assertThat(fleet.requestReposition(MoveFixture.EM, RepositionKind.MIGRATE, item -> item.preferZone(1), 1, 2, 3)
                        .destination())
                .isEqualTo(4);
        assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(5);
    }

    @Test
    void shouldLetADrainUseRebuildHeadroom() {
        fleet.addChunks(95, "a", "b", "c", "d");
        fleet.report();

        assertThat(fleet.move(1, 2, 3).result()).isEqualTo(ResultCode.NO_SPACE);
        fleet.startDrain(1);
        for (int i = 0; i < 4; i++) {
            assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(4);
        }
        assertThat(fleet.move(1, 2, 3).result()).isEqualTo(ResultCode.NO_SPACE);
    }

    @Test
    void shouldOfferAFreedSlotToRebuildsThenDrainsThenMoves() {
        fleet.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
        fleet.addChunks(50, "a", "b", "c", "d");
        fleet.addChunks(0, "e");
        fleet.report();
        IntStream.of(2, 3, 4).forEach(em -> fleet.connectEm(em, 1));
        fleet.startDrain(3);
        fleet.maintenance(1, true);
        fleet.maintenance(4, true);
        assertThat(fleet.move(1, 2).destination()).isEqualTo(5);
        fleet.maintenance(1, false);

        assertThat(fleet.requestReposition(2, RepositionKind.MIGRATE, item -> {}, 2, 1)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        assertThat(fleet.requestReposition(3, RepositionKind.MIGRATE, item -> {}, 3, 1, 2)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        assertThat(fleet.requestReposition(
                                4, RepositionKind.RECOVER, item -> item.redundancyLeft((short) 254), 0, 3, 1, 2)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.notifiedOfSlots).containsOnly(4);

        fleet.notifiedOfSlots.clear();
        assertThat(fleet.requestReposition(4, RepositionKind.RECOVER, item -> {}, 0, 3, 1, 2)
                        .destination())
                .isEqualTo(5);
        fleet.endAll(4);
        assertThat(fleet.notifiedOfSlots).contains(3).doesNotContain(2);
    }

    @Test
    void shouldNotTakeSlotsOnAChunkWithAWaitingRebuild() {
        fleet.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
        fleet.addChunks(50, "a", "b");
        fleet.addChunks(0, "c");
        fleet.report();
        fleet.requestReposition(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2);
        fleet.requestReposition(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2);
        assertThat(fleet.requestReposition(MoveFixture.EM, RepositionKind.RECOVER, item -> {}, 0, 1, 2)
                        .result())
                .isEqualTo(ResultCode.NO_SLOT);
        fleet.addChunks(0, "d");

        // Both sources have a free slot, and so has the new chunk.
        assertThat(fleet.move(1, 2).result()).isEqualTo(ResultCode.NO_SLOT);
        fleet.endAll(MoveFixture.EM);
        assertThat(fleet.move(1, 2).destination()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"3, 90, MOVE_UPHILL", "4, 90, NONE", "4, 91, MOVE_UPHILL"})
    void shouldAllowADestinationExactlyFivePointsFullerFromLevel4(
            final int level, final int fuller, final Reason reason) {
        try (MoveFixture three = new MoveFixture(level)) {
            three.addChunks(85, "a");
            three.addChunks(10, "b");
            three.addChunks(fuller, "c");
            three.report();

            assertThat(three.move(1, 2).reason()).isEqualTo(reason);
        }
    }
}
