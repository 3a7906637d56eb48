package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.RemoveChunksEncoder;
import io.stowage.codecs.ResultCode;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the preview of a drain and its progress reports. */
class DrainTest {
    private final MoveFixture fleet = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fleet.close();
    }

    @Test
    void shouldBoundTheFullestChunkByWhatLeavesOrSayThatItIsNotKnown() {
        fleet.addChunks(40, "a", "b", "c", "d", "e", "f", "g", "h", "i");
        fleet.report();

        assertThat(fleet.queryDrain(1).fullestAtMostPpm()).isEqualTo(800_000);
        assertThat(fleet.queryDrain(1, 2).fullestAtMostPpm())
                .isEqualTo(DrainReplyDecoder.RowsDecoder.fullestAtMostPpmNullValue());
    }

    @Test
    void shouldBoundTheFullestChunkByOneSegmentOfEachExtent() {
        fleet.addChunks(60, "a", "b", "c", "d");
        fleet.report();

        assertThat(fleet.queryDrain(1).fullestAtMostPpm()).isEqualTo(800_000);
    }

    @Test
    void shouldAssessFeasibilityOfAllDrainedChunksTogether() {
        fleet.addChunks(70, "a", "b", "c", "d", "e", "f");
        fleet.report();

        assertThat(fleet.queryDrain(1).feasible()).isEqualTo(BooleanType.TRUE);
        assertThat(fleet.queryDrain(1).fullestAfterPpm()).isCloseTo(840_000, within(1L));
        assertThat(fleet.queryDrain(1).losableNodes()).isZero();
        assertThat(fleet.queryDrain(1, 2).feasible()).isEqualTo(BooleanType.FALSE);
        assertThat(fleet.queryDrain(1, 2).missingBytes()).isEqualTo((420 - 4 * 99) * EngineFixture.EXTENT);

        fleet.startDrain(2);
        assertThat(fleet.queryDrain(1).feasible()).isEqualTo(BooleanType.FALSE);
    }

    @Test
    void shouldPlanOverflowIntoAnotherRack() {
        fleet.addChunks(30, "a", "a", "a", "a");
        fleet.addChunks(60, "b", "b");
        fleet.widths = 1L << 2;
        fleet.report();
        fleet.startDrain(6);

        assertThat(fleet.targets().get(4)).isEqualTo(90);
        assertThat(fleet.targets().getFirst()).isCloseTo((240 - 90) / 4.0, within(0.5));
    }

    @Test
    void shouldStartDrainingASetAtomically() {
        fleet.addChunks(10, "a", "b", "c", "d", "e", "f");
        fleet.report();
        fleet.startDrain(2);

        assertThat(removeTogether(1, 99)).isEqualTo(ResultCode.UNKNOWN_CHUNK);
        assertThat(fleet.status().removing()).isEqualTo(1);
        assertThat(removeTogether(1, 2, 3)).isEqualTo(ResultCode.OK);
        assertThat(fleet.queryDrain().startBytes()).isEqualTo(30 * EngineFixture.EXTENT);
    }

    private ResultCode removeTogether(final int... chunks) {
        final RemoveChunksEncoder command = fleet.local.begin(new RemoveChunksEncoder(), fleet.operator());
        final RemoveChunksEncoder.ChunksEncoder set = command.chunksCount(chunks.length);
        Arrays.stream(chunks).forEach(chunk -> set.next().chunk(chunk));
        return fleet.local.submit(command.encodedLength());
    }

    @Test
    void shouldRequireANodePerSegmentAndWarnOfReducedSpread() {
        fleet.addChunks(10, "a", "b", "c", "c");
        fleet.report();

        assertThat(fleet.queryDrain(4).lessSpread()).isEqualTo(BooleanType.FALSE);
        assertThat(fleet.queryDrain(1).lessSpread()).isEqualTo(BooleanType.TRUE);
        assertThat(fleet.queryDrain(1).feasible()).isEqualTo(BooleanType.TRUE);
        assertThat(fleet.queryDrain(1, 2).feasible()).isEqualTo(BooleanType.FALSE);
        assertThat(fleet.queryDrain(1, 2).places()).isEqualTo(2);
    }

    @Test
    void shouldDrainOntoANewChunkWithoutStartingBalance() {
        fleet.addChunks(60, "a", "b", "c", "d");
        fleet.addChunks(0, "e");
        fleet.report();
        fleet.startDrain(1);

        assertThat(fleet.nextPlan()).isEmpty();
        assertThat(fleet.balanceStatus().state()).isEqualTo(BalanceState.EVEN);
        for (int i = 0; i < 60; i++) {
            assertThat(fleet.move(1, 2, 3).destination()).isEqualTo(5);
            fleet.completeMove(1, 5);
        }
    }

    @Test
    void shouldAllowTimeToReadEverySegmentFromTheDrainingChunk() {
        for (int i = 0; i < 30; i++) {
            fleet.addChunks(60, "r" + i);
        }
        fleet.setConfig(ConfigKey.MOVE_SLOTS_PER_CHUNK, 2);
        fleet.report();
        fleet.startDrain(2);
        fleet.move(2, 3, 4);
        final long copy = fleet.repositioned().reposition();
        fleet.advanceSeconds(30);
        fleet.end(MoveFixture.EM, copy, copy);

        final DrainReplyDecoder.RowsDecoder preview = fleet.queryDrain(1);

        assertThat(preview.latestMs()).isGreaterThan(60 / 2 * 30_000);
        assertThat(preview.soonestMs()).as("reading any replica").isLessThan(60_000);
    }

    @Test
    void shouldReportProgressAndRefusedMoves() {
        fleet.addChunks(20, "a", "b", "c", "d");
        fleet.report();
        fleet.startDrain(1);
        for (int i = 0; i < 10; i++) {
            fleet.advanceSeconds(6);
            fleet.completeMove(1, fleet.move(1, 2, 3).destination());
        }
        fleet.maintenance(4, true);
        fleet.move(1, 2, 3);
        fleet.advanceSeconds(3);

        final DrainReplyDecoder.RowsDecoder drain = fleet.queryDrain();
        assertThat(drain.startBytes()).isEqualTo(20 * EngineFixture.EXTENT);
        assertThat(drain.leftBytes()).isEqualTo(10 * EngineFixture.EXTENT);
        assertThat(drain.runningMs()).isEqualTo(63_000);
        assertThat(drain.idleMs()).isEqualTo(3_000);
        assertThat(60_000L).isBetween(drain.soonestMs(), drain.latestMs());
        assertThat(drain.soonestMs())
                .as("the rest may have moved since the last report")
                .isZero();

        fleet.local.submit(
                fleet.local.begin(new EmsQueryEncoder(), fleet.operator()).encodedLength());
        final EmsReplyDecoder.RowsDecoder em =
                fleet.local.reply(new EmsReplyDecoder()).rows().next();
        assertThat(em.refusedChunk()).isEqualTo(1);
        assertThat(em.refusedMs()).isEqualTo(3_000);
        assertThat(em.refusedResult()).isEqualTo(ResultCode.NO_DOMAIN);
    }
}
