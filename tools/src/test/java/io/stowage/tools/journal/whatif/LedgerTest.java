package io.stowage.tools.journal.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.journal.whatif.Bag.Spot;
import io.stowage.tools.journal.whatif.Holdings.Cell;
import io.stowage.tools.journal.whatif.ReportRows.Row;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how an extent manager's reports and deltas from the original history are mapped to the placements of the
 * what-if history.
 */
class LedgerTest {
    private static final long SIZE = 256L << 20;
    private static final int THICK = 0;
    private static final int THIN = 2;
    private static final Row ONE = new Row(1, SIZE, 0, 0);
    private static final Row ONE_LESS = new Row(-1, -SIZE, 0, 0);
    private static final Row ONE_RX = new Row(0, 0, 1, SIZE);
    private static final Row ARRIVED = new Row(1, SIZE, -1, -SIZE);

    private final ThinShares shares = new ThinShares();
    private final Holdings held = new Holdings(shares);
    private final Ledger ledger = new Ledger(held);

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
    void holdTwo() {
        held.granted(1, false, thick(1), new Spot(4, SIZE));
        held.granted(1, false, thick(2), new Spot(1, SIZE));
        assertThat(ledger.report(2, rows(Map.of(thick(1), ONE, thick(2), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
    }

    @Test
    void shouldTakeWhatWasRemovedFromItsPartnersPlace() {
        assertThat(ledger.change(rows(Map.of(thick(1), ONE_LESS))).all()).isEqualTo(Map.of(thick(4), ONE_LESS));

        assertThat(ledger.report(3, rows(Map.of(thick(2), ONE)), true).all()).isEqualTo(Map.of(thick(1), ONE));
    }

    @Test
    void shouldTakeARepositionedSegmentOffTheChunkThatWasNamed() {
        held.granted(2, true, thick(3), new Spot(5, SIZE));
        held.departs(thick(1), 3, true);
        assertThat(ledger.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE_RX)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE, thick(5), ONE_RX));

        assertThat(ledger.change(rows(Map.of(thick(1), ONE_LESS, thick(3), ARRIVED)))
                        .all())
                .isEqualTo(Map.of(thick(1), ONE_LESS, thick(5), ARRIVED));

        assertThat(ledger.report(4, rows(Map.of(thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(4), ONE, thick(5), ONE));
    }

    @Test
    void shouldLeaveASegmentWhereItIsIfItsRepositionWasRefused() {
        held.granted(2, true, thick(3), new Spot(Bag.NOWHERE, SIZE));
        held.departs(thick(1), 3, false);
        ledger.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE_RX)), true);

        assertThat(ledger.change(rows(Map.of(thick(1), ONE_LESS, thick(3), ARRIVED)))
                        .all())
                .isEmpty();

        assertThat(ledger.report(4, rows(Map.of(thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
    }

    @Test
    void shouldForgetWhatWasGrantedAndNeverReported() {
        held.granted(2, false, thick(1), new Spot(6, SIZE));

        final ReportRows other = ledger.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE)), true);

        assertThat(other.all().values()).containsExactly(ONE, ONE);
    }

    @Test
    void shouldNotCoverWhatIsGrantedUnderALaterVersion() {
        held.granted(3, false, thick(1), new Spot(6, SIZE));

        assertThat(ledger.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE));
        assertThat(held.freed(3, false, thick(1), SIZE)).isEqualTo(6);
    }

    @Test
    void shouldMakeThinWhatWasMadeThinAndMeasureIt() {
        assertThat(ledger.change(rows(Map.of(thick(1), ONE_LESS, thin(1), ONE))).all())
                .isEqualTo(Map.of(thick(4), ONE_LESS, thin(4), ONE));

        // Chunk 1's only thin segment is on chunk 4 in the what-if history, so its measured usage moves to chunk 4.
        assertThat(shares.measured(1, 0, 0, 100)).isZero();
        assertThat(shares.measured(4, 0, 0, 0)).isEqualTo(100);
        // Usage that belongs to no known segment stays on its chunk.
        assertThat(shares.measured(5, 0, 0, 30)).isEqualTo(30);
    }

    @Test
    void shouldMeasureWhatWasGrantedBeforeAReportTellsOfIt() {
        held.granted(3, false, thin(1), new Spot(6, SIZE));

        assertThat(shares.measured(1, 0, 0, SIZE)).isZero();
        assertThat(shares.measured(6, 0, 0, 0)).isEqualTo(SIZE);

        ledger.report(4, rows(Map.of(thick(1), ONE, thick(2), ONE, thin(1), ONE)), true);
        assertThat(shares.measured(6, 0, 0, 0)).as("counted once").isEqualTo(SIZE);
    }

    @Test
    void shouldNotHaveASegmentWrittenBeyondItsSize() {
        ledger.change(rows(Map.of(thick(1), ONE_LESS, thin(1), ONE)));

        // Chunk 1 measures three segments' worth, but only one segment is known. That much moves to chunk 4, and the
        // rest stays.
        assertThat(shares.measured(1, 0, 0, 3 * SIZE)).isEqualTo(2 * SIZE);
        assertThat(shares.measured(4, 0, 0, 0)).isEqualTo(SIZE);
    }

    @Test
    void shouldKeepOrLetGoWhatOnlyTheOtherHistoryGranted() {
        held.granted(2, false, thick(Bag.NOWHERE), new Spot(6, SIZE));
        final ReportRows told = rows(Map.of(thick(1), ONE, thick(2), ONE));

        assertThat(ledger.report(3, told, true).all()).containsEntry(thick(6), ONE);

        held.granted(3, false, thick(Bag.NOWHERE), new Spot(5, SIZE));
        assertThat(ledger.report(4, told, false).all()).doesNotContainKey(thick(5));
    }

    @Test
    void shouldTakeForTheSameWhatItNeverSawGranted() {
        assertThat(ledger.report(3, rows(Map.of(thick(1), ONE, thick(2), ONE, thick(3), ONE)), true)
                        .all())
                .isEqualTo(Map.of(thick(1), ONE, thick(4), ONE, thick(3), ONE));
    }
}
