package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.TierFixture.EM;
import static io.stowage.engine.TierFixture.FAST;
import static io.stowage.engine.TierFixture.PINNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the spread repair of a pinned extent when the emptiest chunks have reached their limit for pinned data. */
class PinnedSpreadTest {
    /** This chunk shares a rack with chunk 1. The later ones are in the rack of chunk 3. */
    private static final int SIBLING = 7;

    private static final int LAST = 18;

    @ParameterizedTest
    @CsvSource({
        "5, 70, 60, NONE, 18",
        "5, 60, 70, NONE, 3",
        "5, 90, 90, SPREAD_NOT_IMPROVED, 0",
        "4, 70, 60, SPREAD_NOT_IMPROVED, 0"
    })
    void shouldChooseTheEmptiestChunkThatCanHoldPinnedData(
            final int level, final int onThird, final int onLast, final Reason reason, final int destination) {
        try (TierFixture fixture = new TierFixture(level)) {
            fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            for (int chunk = SIBLING; chunk <= LAST; chunk++) {
                fixture.registerNode("10.0.0." + chunk, "n" + chunk, "z", chunk == SIBLING ? "r1" : "r3");
                fixture.registerChunk("10.0.0." + chunk, 10_000);
                fixture.keepAlive(chunk, 0);
            }
            report(fixture, onThird, onLast);

            final ReserveForRepositionWriter move =
                    fixture.local.reposition(fixture.em(EM, 1), 3, RepositionKind.MIGRATE);
            move.item(PINNED, SIBLING).replicas((short) 3).goal(MoveGoal.SPREAD);
            move.source(1);
            move.source(2);
            fixture.local.submit(move.encodedLength());

            assertThat(fixture.repositioned().reason()).isEqualTo(reason);
            assertThat(fixture.repositioned().destination()).isEqualTo(destination);
        }
    }

    /** Reports unpinned segments on chunk 3 and the last chunk, and fills the pinned share of the other new chunks. */
    private static void report(final TierFixture fixture, final int onThird, final int onLast) {
        fixture.reportBegin(EM, 2);
        final SpaceRowsWriter rows = fixture.local.reportRows(fixture.em(EM, 1), 2);
        long checksum = rows.row(3, FAST, onThird, onThird * EXTENT, 0, 0);
        for (int chunk = SIBLING; chunk < LAST; chunk++) {
            checksum += rows.row(chunk, PINNED, 50, 50 * EXTENT, 0, 0);
        }
        checksum += rows.row(LAST, FAST, onLast, onLast * EXTENT, 0, 0);
        fixture.local.require(fixture.local.submit(rows.encodedLength()));
        fixture.local.require(fixture.reportEnd(EM, 2, LAST - SIBLING + 2, checksum, 1 << 3));
    }
}
