package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the estimates of the headroom query at different feature levels. */
class HeadroomQueryTest {
    @Test
    void shouldEstimateGrantsWithinTenPercentAtLevelTwo() {
        try (MoveFixture fleet = new MoveFixture(FeatureLevel.V0_2)) {
            for (int i = 0; i < 6; i++) {
                fleet.chunk("z", "r", 400, 0);
            }
            assertThat(allocate(fleet)).isTrue();
            final long estimated = headroom(fleet).extentsOfThree();

            long granted = 0;
            while (allocate(fleet)) {
                granted++;
            }

            assertThat(estimated).isBetween(granted * 9 / 10, granted * 11 / 10);
        }
    }

    @ParameterizedTest
    @CsvSource({"63", "64", "65", "66", "67", "128"})
    void shouldFindSpaceForNewDataOnAnyNumberOfNodes(final int nodes) {
        try (MoveFixture fleet = new MoveFixture(new Limits(128, 16, 2, 128, 2, 256, 256, 16), FeatureLevel.NEWEST)) {
            for (int i = 0; i < nodes; i++) {
                fleet.addChunks(30, "r");
            }
            fleet.report();

            assertThat(headroom(fleet).newBytes()).isEqualTo(nodes * 65L * EXTENT);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, false"})
    void shouldPredictNoRebuildWithoutASpareNodeFromLevelFour(final int level, final boolean isAnyRebuilt) {
        try (MoveFixture fleet = new MoveFixture(level)) {
            fleet.addChunks(40, "a");
            fleet.addChunks(41, "b", "c");
            fleet.report();

            assertThat(headroom(fleet).lossRebuiltBytes() > 0).isEqualTo(isAnyRebuilt);
            assertThat(headroom(fleet).lossHeldBytes()).isBetween(40 * EXTENT, 41 * EXTENT);
        }
    }

    @Test
    void shouldNotCountTheThinDataOfADeadChunkAgainOnceItIsRebuilt() {
        try (MoveFixture fleet = new MoveFixture()) {
            // given
            fleet.addChunks(0, "a", "b", "c", "d", "e");
            for (int chunk = 1; chunk <= 4; chunk++) {
                fleet.held.put(chunk, 70);
            }
            fleet.report(MoveFixture.EM, Provision.THIN, fleet.held);
            fleet.keepAlive(5, 1, -1, 100 * EXTENT, 70 * EXTENT);

            // when
            fleet.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 10_000);
            for (int second = 0; second < 12; second++) {
                fleet.local.tick(1_000);
                for (int chunk = 1; chunk <= 4; chunk++) {
                    fleet.keepAlive(chunk, 1, -1, 100 * EXTENT, 0);
                }
            }

            // then
            assertThat(fleet.status().disconnected()).isOne();
            assertThat(headroom(fleet).losableChunks()).isOne();
            assertThat(headroom(fleet).lossMissingBytes()).isZero();
        }
    }

    private static boolean allocate(final MoveFixture fleet) {
        final ReserveForAllocationWriter request = fleet.local.allocation(fleet.em(MoveFixture.EM, 1), 1);
        request.item(0).extents(1).replicas((short) 3);
        fleet.local.submit(request.encodedLength());
        return fleet.local.allocated().items().next().result() == ResultCode.OK;
    }

    private static HeadroomReplyDecoder.RowsDecoder headroom(final MoveFixture fleet) {
        fleet.local.submit(
                fleet.local.begin(new HeadroomQueryEncoder(), fleet.operator()).encodedLength());
        return fleet.local.reply(new HeadroomReplyDecoder()).rows().next();
    }
}
