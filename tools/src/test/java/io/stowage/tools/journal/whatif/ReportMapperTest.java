package io.stowage.tools.journal.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.journal.whatif.Counterparts.SegmentLocation;
import io.stowage.tools.journal.whatif.ReportRows.Row;
import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how an extent manager's reports and deltas from the original history are mapped to the placements of the
 * what-if history.
 */
class ReportMapperTest {
    private static final long SIZE = 256L << 20;
    private static final int THICK = 0;
    private static final int THIN = 2;
    private static final Row ONE = new Row(1, SIZE, 0, 0);
    private static final Row ONE_LESS = new Row(-1, -SIZE, 0, 0);
    private static final Row ONE_RX = new Row(0, 0, 1, SIZE);
    private static final Row ARRIVED = new Row(1, SIZE, -1, -SIZE);

    private final ThinShares shares = new ThinShares();
    private final SegmentPairs pairs = new SegmentPairs(shares);
    private final ReportMapper mapper = new ReportMapper(pairs);

    private static Cell thick(final int chunk) {
        return new Cell(chunk, THICK);
    }

    private static Cell thin(final int chunk) {
        return new Cell(chunk, THIN);
    }

    private static ReportRows rows(final Map<Cell, Row> all) {
        final ReportRows rows = new ReportRows();
        all.forEach(rows::add);
        return rows;
    }

    /**
     * Grants and reports two segments. They are on chunks 1 and 2 in the original history, and on chunks 4 and 1
     * respectively in the what-if history.
     */
    @BeforeEach
    void grantAndReportTwoSegments() {
        pairs.granted(1, false, thick(1), new SegmentLocation(4, SIZE));
        pairs.granted(1, false, thick(2), new SegmentLocation(1, SIZE));
        assertThat(mapper.report(2, rows(Map.of(thick(1), ONE, thick(2), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
    }

    @Test
    void shouldRemoveASegmentFromItsWhatIfChunk() {
        assertThat(mapper.change(rows(Map.of(thick(1), ONE_LESS))).all()).isEqualTo(Map.of(thick(4), ONE_LESS));

        assertThat(mapper.report(3, rows(Map.of(thick(2), ONE)), true).all()).isEqualTo(Map.of(thick(1), ONE));
    }

    @Test
    void shouldRemoveARepositionedSegmentFromTheNamedChunk() {
        pairs.granted(2, true, thick(3), new SegmentLocation(5, SIZE));
        pairs.addDeparture(thick(1), 3, true);
        assertThat(mapper.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE_RX)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE, thick(5), ONE_RX));

        assertThat(mapper.change(rows(Map.of(thick(1), ONE_LESS, thick(3), ARRIVED)))
                        .all())
                .isEqualTo(Map.of(thick(1), ONE_LESS, thick(5), ARRIVED));

        assertThat(mapper.report(4, rows(Map.of(thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(4), ONE, thick(5), ONE));
    }

    @Test
    void shouldLeaveASegmentWhereItIsIfItsRepositionWasRefused() {
        pairs.granted(2, true, thick(3), new SegmentLocation(Counterparts.NOWHERE, SIZE));
        pairs.addDeparture(thick(1), 3, false);
        mapper.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE_RX)), true);

        assertThat(mapper.change(rows(Map.of(thick(1), ONE_LESS, thick(3), ARRIVED)))
                        .all())
                .isEmpty();

        assertThat(mapper.report(4, rows(Map.of(thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
    }

    @Test
    void shouldDropAGrantThatIsNeverReported() {
        pairs.granted(2, false, thick(1), new SegmentLocation(6, SIZE));

        final ReportRows other = mapper.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE)), true);

        assertThat(other.all().values()).containsExactly(ONE, ONE);
    }

    @Test
    void shouldKeepAGrantThatTheReportsVersionDoesNotCover() {
        pairs.granted(3, false, thick(1), new SegmentLocation(6, SIZE));

        assertThat(mapper.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
        assertThat(pairs.freed(3, false, thick(1), SIZE)).isEqualTo(6);
    }

    @Test
    void shouldMapAThickToThinConversionAndItsMeasuredUsage() {
        assertThat(mapper.change(rows(Map.of(thick(1), ONE_LESS, thin(1), ONE))).all())
                .isEqualTo(Map.of(thick(4), ONE_LESS, thin(4), ONE));

        // Chunk 1's only thin segment is on chunk 4 in the what-if history, so its measured usage moves to chunk 4.
        assertThat(shares.measured(1, 0, 0, 100)).isZero();
        assertThat(shares.measured(4, 0, 0, 0)).isEqualTo(100);
        // Usage that belongs to no known segment stays on its chunk.
        assertThat(shares.measured(5, 0, 0, 30)).isEqualTo(30);
    }

    @Test
    void shouldMapMeasuredUsageOfAnUnreportedGrant() {
        pairs.granted(3, false, thin(1), new SegmentLocation(6, SIZE));

        assertThat(shares.measured(1, 0, 0, SIZE)).isZero();
        assertThat(shares.measured(6, 0, 0, 0)).isEqualTo(SIZE);

        mapper.report(4, rows(Map.of(thick(1), ONE, thick(2), ONE, thin(1), ONE)), true);
        assertThat(shares.measured(6, 0, 0, 0)).as("counted once").isEqualTo(SIZE);
    }

    @Test
    void shouldCapMappedUsageAtTheSegmentSize() {
        mapper.change(rows(Map.of(thick(1), ONE_LESS, thin(1), ONE)));

        // Chunk 1 measures three segments' worth, but only one segment is known. That much moves to chunk 4, and the
        // rest stays.
        assertThat(shares.measured(1, 0, 0, 3 * SIZE)).isEqualTo(2 * SIZE);
        assertThat(shares.measured(4, 0, 0, 0)).isEqualTo(SIZE);
    }

    @Test
    void shouldKeepOrDropWhatIfOnlyGrants() {
        pairs.granted(2, false, thick(Counterparts.NOWHERE), new SegmentLocation(6, SIZE));
        final ReportRows reported = rows(Map.of(thick(1), ONE, thick(2), ONE));

        assertThat(mapper.report(3, reported, true).all()).containsEntry(thick(6), ONE);

        pairs.granted(3, false, thick(Counterparts.NOWHERE), new SegmentLocation(5, SIZE));
        assertThat(mapper.report(4, reported, false).all()).doesNotContainKey(thick(5));
    }

    @Test
    void shouldMapASegmentWithoutAKnownGrantToTheSameChunk() {
        assertThat(mapper.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE, thick(3), ONE));
    }
}
