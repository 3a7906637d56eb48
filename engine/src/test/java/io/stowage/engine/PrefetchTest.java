package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.PrefetchQueryEncoder;
import io.stowage.codecs.PrefetchReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.ReportChecksum;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.SpaceClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the accounting of prefetched space and the prefetch allowance with raw messages, as clients other than the
 * keeper may send them.
 */
class PrefetchTest {
    private static final int THICK = 0;
    private static final int THIN = SpaceClass.thinned(THICK);

    private static EngineFixture fixture(final int level, final long... extentsByChunk) {
        final EngineFixture fixture = new EngineFixture(level);
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 600_000);
        for (int i = 0; i < extentsByChunk.length; i++) {
            fixture.healthyChunk(i + 1, extentsByChunk[i] * EXTENT);
        }
        fixture.connectEm(1, 1);
        return fixture;
    }

    private static ResultCode reportStock(
            final EngineFixture fixture,
            final int chunk,
            final long segments,
            final long bytes,
            final boolean isInChecksum) {
        fixture.reportBegin(1, 1);
        final SpaceRowsWriter rows = fixture.local.reportRows(fixture.em(1, 1), 1);
        final long checksum = rows.row(chunk, THICK, 0, 0, 0, 0);
        rows.prefetched(segments, bytes);
        fixture.local.submit(rows.encodedLength());
        return fixture.reportEnd(
                1, 1, 1, checksum + (isInChecksum ? ReportChecksum.ofPrefetched(chunk, THICK, segments, bytes) : 0));
    }

    private static long allowance(final EngineFixture fixture, final int pool, final int segments, final long bytes) {
        fixture.local.submit(fixture.local
                .begin(new PrefetchQueryEncoder(), new Sender(Role.OPERATOR, 0, 1, 1))
                .pool(pool)
                .segments((short) segments)
                .segmentBytes(bytes)
                .encodedLength());
        return fixture.local.reply(new PrefetchReplyDecoder()).extents();
    }

    @ParameterizedTest
    @CsvSource({
        "4, 2, 512, true,  OK",
        "4, 2, 512, false, LEDGER_MISMATCH",
        "3, 2, 512, true,  LEDGER_MISMATCH",
        "4, 0, 512, true,  MALFORMED",
        "4, 2,   0, true,  MALFORMED",
        "4, 2,  -1, true,  MALFORMED"
    })
    void shouldCountAllPrefetchedSpaceOrRefuseTheReport(
            final int level,
            final long segments,
            final long bytes,
            final boolean isInChecksum,
            final ResultCode result) {
        try (EngineFixture fixture = fixture(level, 100)) {
            assertThat(reportStock(fixture, 1, segments, bytes, isInChecksum)).isEqualTo(result);

            assertThat(fixture.space(1).allocated()).isEqualTo(result == ResultCode.OK ? bytes : 0);
            fixture.engine.verify();
        }
    }

    /** One thin segment is deleted and a thick one becomes thin, so the thin row keeps its size. */
    @Test
    void shouldCountASegmentMadeThinAlthoughTheStockGrowsWithoutAReservation() {
        try (EngineFixture fixture = fixture(FeatureLevel.NEWEST, 100)) {
            fixture.report(1, 1, new Row(1, Provision.THICK, 1, EXTENT), new Row(1, Provision.THIN, 1, EXTENT));
            final long unmeasured = fixture.space(1).allocated() - EXTENT;

            fixture.reportBegin(1, 2);
            final SpaceRowsWriter rows = fixture.local.reportRows(fixture.em(1, 1), 2);
            final long checksum = rows.row(1, THIN, 1, EXTENT, 0, 0) + ReportChecksum.ofPrefetched(1, THIN, 1, EXTENT);
            rows.prefetched(1, EXTENT);
            fixture.local.submit(rows.encodedLength());

            assertThat(fixture.reportEnd(1, 2, 1, checksum)).isEqualTo(ResultCode.OK);
            assertThat(fixture.space(1).allocated())
                    .as("the segment made thin and the stock")
                    .isEqualTo(unmeasured + 2 * EXTENT);
        }
    }

    @Test
    void shouldAllowAnEighthOfWhatFitsBeyondTheReserve() {
        try (EngineFixture fixture = fixture(FeatureLevel.NEWEST, 1_000, 1_000, 1_000)) {
            assertThat(allowance(fixture, 0, 3, EXTENT)).isEqualTo((950 - 50) / 8);
            assertThat(allowance(fixture, 0, 4, EXTENT)).isZero();
            assertThat(allowance(fixture, 0, 0, EXTENT)).isZero();
            assertThat(allowance(fixture, 0, 3, 0)).isZero();
            assertThat(allowance(fixture, 9, 3, EXTENT)).isZero();
        }
    }

    @Test
    void shouldRecallAStockThatBlocksARebuild() {
        try (EngineFixture fixture = fixture(FeatureLevel.NEWEST, 1_000, 1_000, 1_000, 10)) {
            fixture.local.isolate(new Sender(Role.OPERATOR, 0, 1, 1), 3, true);
            reportStock(fixture, 4, 9, 9 * EXTENT, true);
            assertThat(allowance(fixture, 0, 2, EXTENT)).isPositive();

            fixture.reposition(1, 1, RepositionKind.RECOVER, Provision.THICK, 3, 1, 2);

            assertThat(fixture.repositioned().destination()).isZero();
            assertThat(allowance(fixture, 0, 2, EXTENT)).isZero();
            fixture.tick(31_000);
            assertThat(allowance(fixture, 0, 2, EXTENT)).isPositive();
        }
    }
}
