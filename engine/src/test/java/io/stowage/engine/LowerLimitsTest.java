package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.TooManyRowsException;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a snapshot loads with different table limits if its current rows fit, regardless of earlier peak usage.
 */
class LowerLimitsTest {
    private static final int CHUNKS = 12;
    private static final Limits ONE_EACH = new Limits(1, 1, 1, 1, 1, 1, 1, 1);

    @Test
    void shouldLoadAnEmptyStateWithAllLimitsAtOne() {
        try (EngineFixture fixture = new EngineFixture();
                Engine engine = loaded(fixture.engine, ONE_EACH)) {
            engine.verify();
            assertThat(engine.stateHash()).isEqualTo(fixture.engine.stateHash());
        }
    }

    /**
     * Adds and removes reservations, report rows and extent managers, so that the remaining rows are scattered over
     * their tables.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldCountOnlyLiveRows(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        try (EngineFixture fixture = new EngineFixture()) {
            for (int i = 1; i <= CHUNKS; i++) {
                fixture.healthyChunk(i, 100 * GIB);
            }
            final int ems = 6;
            for (int em = 1; em <= ems; em++) {
                fixture.connectEm(em, 1);
            }
            for (long version = 1; version < 20; version++) {
                for (int em = 1; em <= ems; em++) {
                    fixture.reserve(em, version, random.nextBoolean() ? Provision.THICK : Provision.THIN, 3, 2);
                    if (random.nextInt(3) > 0) {
                        final Row[] rows = IntStream.rangeClosed(1, CHUNKS)
                                .filter(chunk -> random.nextBoolean())
                                .mapToObj(chunk -> new Row(chunk, Provision.THICK, 1, EXTENT))
                                .toArray(Row[]::new);
                        assertThat(fixture.report(em, version + 1, rows)).isEqualTo(ResultCode.OK);
                    }
                }
            }
            fixture.removeEm(ems);
            fixture.removeEm(ems - 1);
            fixture.reserve(3, 20, Provision.THICK, 3, 1);
            fixture.reportBegin(1, 100);
            fixture.reportRows(1, 100, new Row(1, Provision.THICK, 1, EXTENT));

            final Engine original = fixture.engine;
            final Limits tight = new Limits(
                    rowCount(original, "nodes"),
                    rowCount(original, "domains"),
                    rowCount(original, "pools"),
                    rowCount(original, "chunks"),
                    rowCount(original, "extentManagers"),
                    rowCount(original, "spaceRows"),
                    1,
                    rowCount(original, "reservations"));
            assertThat(rowCount(original, "extentManagers")).isEqualTo(ems - 2);
            try (Engine lowered = loaded(fixture.engine, tight);
                    Engine raised = loaded(lowered, Limits.small())) {
                lowered.verify();
                raised.verify();
                assertThat(raised.stateHash()).isEqualTo(lowered.stateHash());
                assertThat(rowCount(lowered, "spaceRows")).isEqualTo(tight.spaceRows());
                assertThat(rowCount(lowered, "reservations")).isEqualTo(tight.reservationRows());

                fixture.sessionClosed(0);
                fixture.reserve(2, 20, Provision.THICK, 3, 2);
                fixture.report(1, 101, new Row(1, Provision.THICK, 1, EXTENT), new Row(2, Provision.THICK, 1, EXTENT));
                LoggedEngine.replay(fixture.log, raised);
                raised.verify();
                assertThat(rowCount(raised, "spaceRows")).isEqualTo(rowCount(original, "spaceRows"));
                assertThat(rowCount(raised, "reservations")).isEqualTo(rowCount(original, "reservations"));
            }
        }
    }

    @Test
    void shouldNameEachLimitThatIsTooLow() {
        try (EngineFixture fixture = new EngineFixture()) {
            for (int i = 1; i <= 3; i++) {
                fixture.healthyChunk(i, 100 * GIB);
            }
            assertThat(fixture.sendChunkCommand(RemoveChunkEncoder.TEMPLATE_ID, 1))
                    .isEqualTo(ResultCode.OK);
            assertThat(fixture.sendChunkCommand(CompleteRemovalEncoder.TEMPLATE_ID, 1))
                    .isEqualTo(ResultCode.OK);

            assertThatThrownBy(() -> loaded(fixture.engine, new Limits(2, 20, 2, 2, 2, 2, 2, 2)))
                    .isInstanceOf(TooManyRowsException.class)
                    .hasMessage(
                            "limits.nodes is 2, and the state holds 3: set it to 3 or more; "
                                    + "limits.chunks is 2, and the state holds 2, the last one in place 3: set it to 3 or more");
        }
    }

    /** Snapshots must include the open report of an extent manager that connected after the limit was raised. */
    @Test
    void shouldSnapshotTheReportOfAnExtentManagerBeyondTheOldLimit() {
        try (EngineFixture fixture = new EngineFixture();
                Engine before = new Engine(Limits.small().withExtentManagers(1))) {
            fixture.healthyChunk(1, 100 * GIB);
            LoggedEngine.replay(fixture.log, before);
            try (Engine raised = loaded(before, Limits.small())) {
                fixture.connectEm(1, 1);
                fixture.connectEm(2, 1);
                fixture.reportBegin(2, 2);
                fixture.reportRows(2, 2, new Row(1, Provision.THICK, 1, EXTENT));
                LoggedEngine.replay(fixture.log, raised);
                try (Engine again = loaded(raised, Limits.small())) {
                    fixture.reportEnd(2, 2, 1, EngineFixture.checksum(new Row(1, Provision.THICK, 1, EXTENT)));
                    LoggedEngine.replay(fixture.log, again);

                    assertThat(fixture.result()).isEqualTo(ResultCode.OK);
                    assertThat(again.stateHash()).isEqualTo(fixture.engine.stateHash());
                }
            }
        }
    }

    private static int rowCount(final Engine engine, final String table) {
        final int[] found = {0};
        engine.visitTables((name, count, highWater, capacity) -> found[0] += name.equals(table) ? count : 0);
        return found[0];
    }

    private static Engine loaded(final Engine from, final Limits limits) {
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final int[] length = {0};
        from.snapshot((buffer, offset, count) -> {
            snapshot.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        final Engine engine = new Engine(limits);
        try {
            engine.load(new UnsafeBuffer(snapshot, 0, length[0]), 0, length[0]);
            return engine;
        } catch (final RuntimeException e) {
            engine.close();
            throw e;
        }
    }
}
