package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportWantedEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.model.space.Amount;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests invalid reports and deltas at each limit: they are refused with the right reason and values, and leave the
 * state unchanged.
 */
class LedgerInputTest {
    private static final int EM = 1;
    private static final int THICK = 0;
    private static final long MAX_BYTES = 1L << 48;
    private static final int MAX_SEGMENTS = 1 << 28;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    @BeforeEach
    void threeChunks() {
        for (int i = 1; i <= 3; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        assertThat(report(1, List.of(row(1, THICK, 4, 4 * EXTENT)))).isEqualTo(ResultCode.OK);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private static Map.Entry<SpaceKey, Amount> row(
            final int chunk, final int spaceClass, final long segments, final long bytes) {
        return Map.entry(new SpaceKey(chunk, spaceClass), new Amount(segments, bytes, 0, 0));
    }

    private static Map.Entry<SpaceKey, Amount> rx(final int chunk, final long segments, final long bytes) {
        return Map.entry(new SpaceKey(chunk, THICK), new Amount(0, 0, segments, bytes));
    }

    private ResultCode report(final long version, final List<Map.Entry<SpaceKey, Amount>> rows) {
        final ResultCode begun = commands.begin(EM, 1, version);
        if (begun != ResultCode.OK) {
            return begun;
        }
        commands.rows(EM, 1, version, rows, -1);
        return commands.end(EM, 1, version, rows.size(), SpaceCommandSender.checksum(rows));
    }

    @Test
    void shouldRefuseInvalidReportRows() {
        assertRowsRefused(Reason.UNKNOWN_CHUNK_IN_ROW, 0, 77, List.of(row(77, THICK, 1, EXTENT)));
        assertRowsRefused(Reason.BAD_SIZE, MAX_BYTES, MAX_BYTES + 1, List.of(row(1, THICK, 1, MAX_BYTES + 1)));
        assertRowsRefused(Reason.BAD_SIZE, MAX_BYTES, -1, List.of(row(1, THICK, 1, -1)));
        assertRowsRefused(Reason.BAD_SIZE, MAX_BYTES, 0, List.of(rx(1, 1, MAX_BYTES + 1)));
        assertRowsRefused(
                Reason.BAD_SIZE, MAX_SEGMENTS, MAX_SEGMENTS + 1, List.of(row(1, THICK, MAX_SEGMENTS + 1, EXTENT)));
        assertRowsRefused(Reason.BAD_SIZE, MAX_SEGMENTS, 0, List.of(rx(1, MAX_SEGMENTS + 1, EXTENT)));
        assertRowsRefused(Reason.BAD_SIZE, 1, 0, List.of(row(1, THICK, 1, 0)));
        assertRowsRefused(Reason.BAD_SIZE, 0, EXTENT, List.of(row(1, THICK, 0, EXTENT)));
        assertRowsRefused(Reason.BAD_SIZE, 0, 0, List.of(rx(1, 1, 0)));
        assertRowsRefused(Reason.BAD_SIZE, 0, 0, List.of(rx(1, 0, EXTENT)));
        assertRowsRefused(Reason.DUPLICATE_ROW, 0, 2, List.of(row(2, THICK, 1, EXTENT), row(2, THICK, 1, EXTENT)));
        assertThat(report(2, List.of(row(1, THICK, MAX_SEGMENTS, MAX_BYTES), rx(2, MAX_SEGMENTS, MAX_BYTES))))
                .isEqualTo(ResultCode.OK);
        assertThat(fixture.space(1).thick()).isEqualTo(MAX_BYTES);
        assertThat(fixture.space(2).thickRx()).isEqualTo(MAX_BYTES);
    }

    private void assertRowsRefused(
            final Reason reason, final long expected, final long found, final List<Map.Entry<SpaceKey, Amount>> rows) {
        final ResultCode result =
                reason == Reason.UNKNOWN_CHUNK_IN_ROW ? ResultCode.UNKNOWN_CHUNK : ResultCode.MALFORMED;
        final long hash = fixture.engine.stateHash();
        assertThat(commands.begin(EM, 1, 2)).isEqualTo(ResultCode.OK);
        assertThat(commands.rows(EM, 1, 2, rows, -1)).isEqualTo(result);
        checkReport(reason, expected, found, rows.size());
        assertThat(commands.end(EM, 1, 2, rows.size(), SpaceCommandSender.checksum(rows)))
                .isEqualTo(result);
        checkReport(reason, expected, found, rows.size());
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    private void checkReport(final Reason reason, final long expected, final long found, final int rows) {
        assertThat(fixture.reason()).isEqualTo(reason);
        assertThat(commands.reportReply().expected()).isEqualTo(expected);
        assertThat(commands.reportReply().found()).isEqualTo(found);
        assertThat(commands.reportReply().version()).isEqualTo(2);
        assertThat(commands.reportReply().rows()).isEqualTo(rows);
    }

    @Test
    void shouldRefuseAReportWhoseEndDoesNotMatch() {
        final List<Map.Entry<SpaceKey, Amount>> rows = List.of(row(1, THICK, 1, EXTENT));
        final long sum = SpaceCommandSender.checksum(rows);
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, rows, -1);
        assertThat(commands.end(EM, 1, 2, 2, sum)).isEqualTo(ResultCode.LEDGER_MISMATCH);
        checkReport(Reason.ROW_COUNT_MISMATCH, 1, 2, 1);
        assertThat(commands.end(EM, 1, 2, 1, sum)).isEqualTo(ResultCode.LEDGER_MISMATCH);
        checkReport(Reason.NO_REPORT_OPEN, 0, 2, 0);
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, rows, -1);
        assertThat(commands.end(EM, 1, 2, 1, sum + 1)).isEqualTo(ResultCode.LEDGER_MISMATCH);
        checkReport(Reason.CHECKSUM_MISMATCH, sum, sum + 1, 1);
        assertThat(commands.begin(EM, 1, 1)).isEqualTo(ResultCode.STALE_VERSION);
        assertThat(fixture.commandReply().expected()).isEqualTo(2);
        assertThat(fixture.commandReply().found()).isEqualTo(1);
    }

    @Test
    void shouldRestartAReportOnASecondBegin() {
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, List.of(row(2, THICK, 1, EXTENT)), -1);
        assertThat(report(2, List.of(row(2, THICK, 1, EXTENT)))).isEqualTo(ResultCode.OK);
        assertThat(fixture.space(1).thick()).isZero();
        assertThat(fixture.space(2).thick()).isEqualTo(EXTENT);
    }

    @Test
    void shouldDiscardAnOpenReportOnlyWhenItsSessionCloses() {
        final List<Map.Entry<SpaceKey, Amount>> rows = List.of(row(2, THICK, 1, EXTENT));
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, rows, -1);
        fixture.sessionClosed(fixture.sessionId + 1);
        assertThat(commands.end(EM, 1, 2, 1, SpaceCommandSender.checksum(rows))).isEqualTo(ResultCode.OK);
        commands.begin(EM, 1, 3);
        fixture.sessionClosed(fixture.sessionId);
        assertThat(commands.end(EM, 1, 3, 0, 0)).isEqualTo(ResultCode.LEDGER_MISMATCH);
        commands.begin(EM, 1, 3);
        fixture.sessionClosed(0);
        assertThat(commands.end(EM, 1, 3, 0, 0)).isEqualTo(ResultCode.LEDGER_MISMATCH);
    }

    @Test
    void shouldRefuseInvalidDeltasAndRequestAReportOnMismatch() {
        assertDeltaRefused(
                ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW, 0, 77, List.of(row(77, THICK, -1, -EXTENT)));
        for (final long bytes : new long[] {MAX_BYTES + 1, -MAX_BYTES - 1}) {
            assertDeltaRefused(
                    ResultCode.MALFORMED, Reason.BAD_SIZE, MAX_BYTES, bytes, List.of(row(1, THICK, 1, bytes)));
            assertDeltaRefused(ResultCode.MALFORMED, Reason.BAD_SIZE, MAX_BYTES, bytes, List.of(rx(1, 1, bytes)));
        }
        assertDeltaRefused(
                ResultCode.MALFORMED,
                Reason.BAD_SIZE,
                MAX_SEGMENTS,
                MAX_SEGMENTS + 1,
                List.of(row(1, THICK, MAX_SEGMENTS + 1, 1)));
        assertDeltaRefused(
                ResultCode.MALFORMED, Reason.BAD_SIZE, MAX_SEGMENTS, 0, List.of(rx(1, -MAX_SEGMENTS - 1, 1)));
        assertDeltaRefused(
                ResultCode.LEDGER_MISMATCH,
                Reason.NEGATIVE_RESULT,
                4 * EXTENT,
                -MAX_BYTES,
                List.of(row(1, THICK, -1, -MAX_BYTES)));
        assertDeltaRefused(
                ResultCode.LEDGER_MISMATCH,
                Reason.NEGATIVE_RESULT,
                4 * EXTENT,
                -1,
                List.of(row(1, THICK, -MAX_SEGMENTS, -1)));
        assertDeltaRefused(ResultCode.LEDGER_MISMATCH, Reason.NEGATIVE_RESULT, 0, 0, List.of(rx(2, -1, -EXTENT)));
        assertDeltaRefused(
                ResultCode.LEDGER_MISMATCH,
                Reason.OVERFLOW,
                0,
                MAX_BYTES,
                List.of(row(2, THICK, MAX_SEGMENTS, MAX_BYTES)));
        assertDeltaRefused(
                ResultCode.LEDGER_MISMATCH,
                Reason.OVERFLOW,
                0,
                1,
                List.of(row(1, THICK, -1, -EXTENT), row(1, 2, 1, EXTENT + 1)));
        assertThat(commands.delta(EM, 1, 1, List.of(row(1, THICK, -1, -EXTENT), row(1, 2, 1, EXTENT)), -1))
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldNotNetGrowthAcrossChunksTiersOrPriorities() {
        for (final SpaceKey other : List.of(new SpaceKey(2, THICK), new SpaceKey(1, 4), new SpaceKey(1, 1))) {
            assertDeltaRefused(
                    ResultCode.LEDGER_MISMATCH,
                    Reason.OVERFLOW,
                    0,
                    EXTENT,
                    List.of(row(1, THICK, -1, -EXTENT), Map.entry(other, new Amount(1, EXTENT, 0, 0))));
        }
        assertDeltaRefused(
                ResultCode.LEDGER_MISMATCH,
                Reason.OVERFLOW,
                0,
                2 * EXTENT,
                List.of(row(3, 7, 1, EXTENT), Map.entry(new SpaceKey(3, 5), new Amount(0, 0, 1, EXTENT))));
    }

    private void assertDeltaRefused(
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final List<Map.Entry<SpaceKey, Amount>> rows) {
        fixture.events.clear();
        commands.assertRefused(result, reason, expected, found, () -> commands.delta(EM, 1, 1, rows, -1));
        if (result == ResultCode.LEDGER_MISMATCH) {
            assertThat(fixture.events).containsExactly(ReportWantedEncoder.TEMPLATE_ID);
        } else {
            assertThat(fixture.events).isEmpty();
        }
    }
}
