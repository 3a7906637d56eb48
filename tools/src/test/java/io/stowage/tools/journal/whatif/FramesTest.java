package io.stowage.tools.journal.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests the encoding of translated commands. */
class FramesTest {
    @Test
    void shouldNotTruncateSegmentCounts() {
        final UnsafeBuffer original = new UnsafeBuffer(new byte[64]);
        final ReportRows rows = new ReportRows();
        final ReportRows.Row row = new ReportRows.Row(3_000_000_000L, 1L << 50, 0, 0);
        rows.add(new Cell(7, 0), row);

        final ReportRows decoded = new ReportRows();
        decoded.addReport(new Frames().report(original, 1, rows).get(1));
        assertThat(decoded.all()).isEqualTo(rows.all());
        assertThatThrownBy(() -> new Frames().delta(original, 1, rows)).hasMessageContaining("chunk 7");

        rows.add(new Cell(7, 0), row);
        assertThatThrownBy(() -> new Frames().report(original, 1, rows)).hasMessageContaining("chunk 7");
    }
}
