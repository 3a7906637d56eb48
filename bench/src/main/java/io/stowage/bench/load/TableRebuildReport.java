package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/** The cost of rebuilding a small and a large extent table. */
public record TableRebuildReport(List<Row> rows, int chunks, int runs, Machine machine) implements Report {
    /**
     * The results for one table size.
     *
     * @param medianMs the median time to plan and apply.
     * @param heapMiB the live heap after listing or after applying, whichever is larger; it includes the new table.
     */
    public record Row(int extents, double medianMs, double heapMiB) {}

    @Override
    public void describe(final ReportText out) {
        out.table(rows)
                .column("extents", "%,d", Row::extents)
                .column("ms", "%,.0f", Row::medianMs)
                .column("time / first", "%.1f", row -> row.medianMs / rows.getFirst().medianMs)
                .column("heap, MiB", "%,.1f", Row::heapMiB)
                .column("heap / first", "%.1f", row -> row.heapMiB / rows.getFirst().heapMiB);
        out.value("chunks", "%,d", chunks);
        out.value("timed runs per table", "%d", runs);
        out.note("The target is at most 12 times the time and memory for ten times the extents.");
        out.conditions(machine);
    }
}
