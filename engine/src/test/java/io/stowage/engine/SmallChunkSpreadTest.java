package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.TierFixture.EM;
import static io.stowage.engine.TierFixture.FAST;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests spread repair when one segment would take the emptiest chunk past the high-water mark. */
class SmallChunkSpreadTest {
    /** This chunk shares a rack with chunk 1. */
    private static final int SIBLING = 7;

    /** This chunk is empty, and shares a rack with chunk 3. */
    private static final int SMALL = 8;

    @ParameterizedTest
    @CsvSource({"8, NONE, 3", "7, SPREAD_NOT_IMPROVED, 0"})
    void shouldTryTheNextEmptiestChunk(final int level, final Reason reason, final int destination) {
        try (TierFixture fixture = new TierFixture(level)) {
            fixture.setConfig(ConfigKey.TOPOLOGY_STABLE_MS, 0);
            for (int chunk = SIBLING; chunk <= SMALL; chunk++) {
                fixture.registerNode("10.0.0." + chunk, "n" + chunk, "z", chunk == SIBLING ? "r1" : "r3");
                fixture.registerChunk("10.0.0." + chunk, 10_000);
            }
            fixture.keepAlive(SIBLING, 0);
            final KeepAliveWriter alive = fixture.local.keepAlive(fixture.sender(Role.CHUNK, SMALL, 1), -1);
            alive.tier(Tier.PERFORMANCE, EXTENT + EXTENT / 12);
            fixture.local.require(fixture.local.submit(alive.encodedLength()));
            reportSegments(fixture);

            final ReserveForRepositionWriter move =
                    fixture.local.reposition(fixture.em(EM, 1), 3, RepositionKind.MIGRATE);
            move.item(FAST, SIBLING).replicas((short) 3).goal(MoveGoal.SPREAD);
            move.source(1);
            move.source(2);
            fixture.local.submit(move.encodedLength());

            assertThat(fixture.repositioned().reason()).isEqualTo(reason);
            assertThat(fixture.repositioned().destination()).isEqualTo(destination);
        }
    }

    private static void reportSegments(final TierFixture fixture) {
        fixture.reportBegin(EM, 2);
        final SpaceRowsWriter rows = fixture.local.reportRows(fixture.em(EM, 1), 2);
        final long checksum = rows.row(3, FAST, 10, 10 * EXTENT, 0, 0) + rows.row(SIBLING, FAST, 10, 10 * EXTENT, 0, 0);
        fixture.local.require(fixture.local.submit(rows.encodedLength()));
        fixture.local.require(fixture.reportEnd(EM, 2, 2, checksum, 1 << 3));
    }
}
