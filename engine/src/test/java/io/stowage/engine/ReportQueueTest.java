package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.model.space.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that concurrent reports take turns when their rows do not all fit in the staging table. No extent manager can
 * starve the others, and a single report may use the whole table.
 */
class ReportQueueTest {
    private static final int CHUNKS = 8;
    private static final int STAGED_ROWS = 16;
    private static final long TURN_MS = 10_000;
    private static final int STUCK = 1;
    private static final int HEALTHY = 2;
    private static final Limits LIMITS = new Limits(CHUNKS, 40, 2, CHUNKS, 12, 1_000, STAGED_ROWS, 16);

    private final long[] versions = new long[LIMITS.extentManagers() + 1];
    private EngineFixture fixture = started(FeatureLevel.NEWEST);
    private SpaceCommandSender commands = new SpaceCommandSender(fixture);

    private static EngineFixture started(final int level) {
        final EngineFixture fixture = new EngineFixture(LIMITS, level);
        for (int i = 1; i <= CHUNKS; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        for (int em = 1; em <= LIMITS.extentManagers(); em++) {
            fixture.connectEm(em, 1);
        }
        return fixture;
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private static List<Map.Entry<SpaceKey, Amount>> rows(final int from, final int to) {
        final List<Map.Entry<SpaceKey, Amount>> rows = new ArrayList<>();
        for (int i = from; i < to; i++) {
            rows.add(Map.entry(new SpaceKey(1 + i % CHUNKS, i / CHUNKS), new Amount(1, EXTENT, 0, 0)));
        }
        return rows;
    }

    private void begin(final int em) {
        assertThat(commands.begin(em, 1, ++versions[em])).isEqualTo(ResultCode.OK);
    }

    private ResultCode send(final int em, final int from, final int to) {
        return commands.rows(em, 1, versions[em], rows(from, to), -1);
    }

    private ResultCode end(final int em, final int count) {
        return commands.end(em, 1, versions[em], count, SpaceCommandSender.checksum(rows(0, count)));
    }

    private ResultCode report(final int em, final int count) {
        begin(em);
        final ResultCode sent = send(em, 0, count);
        return sent == ResultCode.OK ? end(em, count) : sent;
    }

    @Test
    void shouldLetASingleReportUseAllStagingRowsIndefinitely() {
        begin(HEALTHY);
        for (int row = 0; row < STAGED_ROWS; row++) {
            assertThat(send(HEALTHY, row, row + 1)).isEqualTo(ResultCode.OK);
            fixture.local.pass(TURN_MS);
        }
        assertThat(end(HEALTHY, STAGED_ROWS)).isEqualTo(ResultCode.OK);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, STAGED_ROWS / 2, STAGED_ROWS})
    void shouldWaitNoLongerThanATurnForAReportThatNeverEnds(final int count) {
        begin(STUCK);
        assertThat(send(STUCK, 0, STAGED_ROWS)).isEqualTo(ResultCode.OK);

        fixture.local.pass(TURN_MS);
        assertThat(report(HEALTHY, count)).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
        assertThat(commands.reportReply().expected()).isEqualTo(STAGED_ROWS);
        fixture.local.pass(1);
        assertThat(report(HEALTHY, count)).isEqualTo(ResultCode.OK);

        assertThat(end(STUCK, STAGED_ROWS)).isEqualTo(ResultCode.BUSY);
        assertThat(report(STUCK, STAGED_ROWS)).isEqualTo(ResultCode.OK);
    }

    /** The stuck extent manager fills the staging table between any two messages of the other one. */
    @Test
    void shouldNotLetARestartingReportStarveAnother() {
        begin(STUCK);
        send(STUCK, 0, STAGED_ROWS);
        assertThat(report(HEALTHY, STAGED_ROWS)).isEqualTo(ResultCode.BUSY);
        begin(STUCK);
        send(STUCK, 0, STAGED_ROWS);

        begin(HEALTHY);
        for (int row = 0; row < STAGED_ROWS; row++) {
            assertThat(send(HEALTHY, row, row + 1)).as("row %d", row).isEqualTo(ResultCode.OK);
            begin(STUCK);
            assertThat(send(STUCK, row + 1, STAGED_ROWS)).isEqualTo(ResultCode.OK);
        }
        assertThat(end(HEALTHY, STAGED_ROWS)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldDropTheQueuePositionOfAnOversizedReport() {
        begin(STUCK);
        send(STUCK, 0, STAGED_ROWS);
        assertThat(report(HEALTHY, 1)).isEqualTo(ResultCode.BUSY);
        assertThat(send(STUCK, STAGED_ROWS, STAGED_ROWS + 1)).isEqualTo(ResultCode.BUSY);
        begin(STUCK);
        assertThat(send(STUCK, 0, STAGED_ROWS)).isEqualTo(ResultCode.OK);

        assertThat(report(HEALTHY, 1)).isEqualTo(ResultCode.OK);
    }

    /**
     * As after {@code StartAfresh}, all extent managers report at once. Each report needs the whole staging table and
     * is retried without delay.
     */
    @Test
    void shouldCompleteAllSimultaneousReports() {
        final int ems = LIMITS.extentManagers();
        final int[] sent = new int[ems + 1];
        int done = 0;
        for (int em = 1; em <= ems; em++) {
            begin(em);
        }
        for (int round = 0; round < ems * STAGED_ROWS && done < ems; round++) {
            for (int em = 1; em <= ems; em++) {
                if (sent[em] < STAGED_ROWS && send(em, sent[em], ++sent[em]) != ResultCode.OK) {
                    sent[em] = 0;
                    begin(em);
                } else if (sent[em] == STAGED_ROWS) {
                    assertThat(end(em, STAGED_ROWS)).isEqualTo(ResultCode.OK);
                    sent[em]++;
                    done++;
                }
            }
        }
        assertThat(done).isEqualTo(ems);
    }

    @Test
    void shouldRestoreTheQueueFromASnapshot() {
        begin(STUCK);
        send(STUCK, 0, STAGED_ROWS);
        assertThat(report(HEALTHY, 2)).isEqualTo(ResultCode.BUSY);
        begin(HEALTHY + 1);
        final byte[] before = snapshot(fixture.engine);
        fixture.local.pass(TURN_MS + 1);
        send(HEALTHY + 1, 0, STAGED_ROWS);
        assertThat(report(HEALTHY, STAGED_ROWS / 2)).isEqualTo(ResultCode.OK);
        try (Engine engine = new Engine(LIMITS)) {
            engine.load(new UnsafeBuffer(before), 0, before.length);
            LoggedEngine.replay(fixture.log, engine);

            assertThat(snapshot(engine)).isEqualTo(snapshot(fixture.engine));
        }
    }

    @Test
    void shouldDropTheQueuePositionOfARemovedExtentManager() {
        final int removed = HEALTHY + 1;
        begin(STUCK);
        send(STUCK, 0, STAGED_ROWS);
        assertThat(report(removed, 1)).isEqualTo(ResultCode.BUSY);
        fixture.removeEm(removed);
        fixture.connectEm(removed, 1);
        assertThat(report(HEALTHY, 1)).isEqualTo(ResultCode.BUSY);
        assertThat(end(STUCK, STAGED_ROWS)).isEqualTo(ResultCode.OK);

        begin(HEALTHY);
        send(HEALTHY, 0, STAGED_ROWS);
        assertThat(report(removed, 1)).isEqualTo(ResultCode.BUSY);
        assertThat(end(HEALTHY, STAGED_ROWS)).isEqualTo(ResultCode.OK);
    }

    /** Feature level 1 must keep the decisions of version 0.1. */
    @Test
    void shouldRefuseReportsWhileStagingIsFullAtLevel1() {
        fixture.close();
        fixture = started(FeatureLevel.V0_1);
        commands = new SpaceCommandSender(fixture);
        begin(STUCK);
        assertThat(send(STUCK, 0, STAGED_ROWS + 1)).isEqualTo(ResultCode.BUSY);

        fixture.local.pass(2 * TURN_MS);
        assertThat(report(HEALTHY, 1)).isEqualTo(ResultCode.BUSY);
        assertThat(fixture.reason()).isEqualTo(Reason.LIMIT_REACHED);
    }

    private static byte[] snapshot(final Engine engine) {
        final ExpandableArrayBuffer target = new ExpandableArrayBuffer();
        final int[] length = {0};
        engine.snapshot((buffer, offset, count) -> {
            target.putBytes(length[0], buffer, offset, count);
            length[0] += count;
        });
        final byte[] bytes = new byte[length[0]];
        target.getBytes(0, bytes);
        return bytes;
    }
}
