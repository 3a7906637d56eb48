package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Provision;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.EngineFixture.Change;
import io.stowage.engine.EngineFixture.Row;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the space accounting of repositions. Space for an incoming copy (rx) stays reserved at the destination until it
 * is freed or a report or delta ends it.
 */
class RepositionTest {
    private static final int EM = 1;

    private final EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void fourChunks() {
        for (int i = 1; i <= 4; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        fixture.report(EM, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldReserveSpaceOnADestinationWithoutASibling() {
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 3, 1, 2))
                .isEqualTo(ResultCode.OK);

        assertThat(fixture.repositioned().destination()).isEqualTo(4);
        assertThat(fixture.repositioned().source()).isIn(1L, 2L);
        assertThat(fixture.space(4).thickRx()).isEqualTo(EXTENT);
        assertThat(fixture.space(4).allocated()).isEqualTo(EXTENT);
        assertThat(fixture.space(1).allocated()).isZero();
    }

    @Test
    void shouldFreeRxSpace() {
        fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 3, 1, 2);

        assertThat(fixture.freeReposition(EM, 1, 2 * EXTENT, 4)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.freeReposition(EM, 1, EXTENT, 4)).isEqualTo(ResultCode.OK);
        assertThat(fixture.space(4).allocated()).isZero();
        assertThat(fixture.freeReposition(EM, 1, EXTENT, 4)).isEqualTo(ResultCode.CONFLICT);
    }

    @Test
    void shouldKeepRxUntilAReportCoversIt() {
        fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 3, 1, 2);

        fixture.report(EM, 2, new Row(4, Provision.THICK, 1, EXTENT));

        assertThat(fixture.space(4).thickRx()).isZero();
        assertThat(fixture.space(4).thick()).isEqualTo(EXTENT);
        assertThat(fixture.space(4).allocated()).isEqualTo(EXTENT);
    }

    @Test
    void shouldCountEndedThinRxAsUnmeasured() {
        fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THIN, 3, 1, 2);
        assertThat(fixture.space(4).thinRx()).isEqualTo(EXTENT);

        fixture.report(EM, 2);

        assertThat(fixture.space(4).thinRx()).isZero();
        assertThat(fixture.space(4).thinNewFresh()).isEqualTo(EXTENT);
        assertThat(fixture.space(4).thinNominal()).isZero();
    }

    @Test
    void shouldRebuildInPlaceAsALastResort() {
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 4, 1, 2, 3))
                .isEqualTo(ResultCode.OK);
        assertThat(fixture.repositioned().destination()).isEqualTo(4);

        // Another chunk is preferred if one is available.
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 4, 1, 2))
                .isEqualTo(ResultCode.OK);
        assertThat(fixture.repositioned().destination()).isEqualTo(3);

        // The replaced chunk is not reused if it is also a source, or if the reposition is a move.
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 4, 1, 2, 3, 4))
                .isEqualTo(ResultCode.NO_DOMAIN);
        assertThat(fixture.reposition(EM, 1, RepositionKind.MIGRATE, Provision.THICK, 4, 1, 2, 3))
                .isEqualTo(ResultCode.NO_DOMAIN);
    }

    @Test
    void shouldRefuseWithoutALiveSourceOrADestination() {
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 3))
                .isEqualTo(ResultCode.NO_SOURCE);
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 99, 1, 2, 3, 4))
                .isEqualTo(ResultCode.NO_DOMAIN);
        assertThat(fixture.reposition(EM, 1, RepositionKind.MIGRATE, Provision.THICK, 99, 1, 2))
                .isEqualTo(ResultCode.UNKNOWN_CHUNK);
    }

    @Test
    void shouldRefuseADeltaForUnreportedRx() {
        fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THICK, 3, 1, 2);

        assertThat(fixture.delta(EM, 1, new Change(4, Provision.THICK, 1, EXTENT, -1, -EXTENT)))
                .isEqualTo(ResultCode.LEDGER_MISMATCH);
    }

    @Test
    void shouldMoveThinDataFromAndToChunksBeyondTheWatermark() {
        for (int chunk = 1; chunk <= 4; chunk++) {
            fixture.keepAlive(chunk, 1, -1, 100 * GIB, 92 * GIB);
        }

        assertThat(fixture.reserve(EM, 1, Provision.THIN, 1, 1)).isEqualTo(ResultCode.NO_SPACE);
        assertThat(fixture.reposition(EM, 1, RepositionKind.MIGRATE, Provision.THIN, 3, 1, 2))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRebuildThinDataThatHasGrownBeyondItsWatermark() {
        for (int chunk = 1; chunk <= 4; chunk++) {
            fixture.keepAlive(chunk, 1, -1, 100 * GIB, 95 * GIB);
        }

        assertThat(fixture.reserve(EM, 1, Provision.THIN, 1, 1)).isEqualTo(ResultCode.NO_SPACE);
        assertThat(fixture.reposition(EM, 1, RepositionKind.MIGRATE, Provision.THIN, 3, 1, 2))
                .isEqualTo(ResultCode.NO_SPACE);
        assertThat(fixture.reposition(EM, 1, RepositionKind.RECOVER, Provision.THIN, 3, 1, 2))
                .isEqualTo(ResultCode.OK);
    }
}
