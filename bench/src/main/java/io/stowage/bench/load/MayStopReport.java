package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/** The times taken to answer whether nodes can stop safely, for each size of the extent table. */
public record MayStopReport(List<Row> rows, int chunks, int checks, Machine machine) implements Report {
    private static final double TARGET_MS = 5_000;
    private static final double TARGET_POLL_RATIO = 2;

    /**
     * The results for one table size.
     *
     * @param medianMs the median time from request to answer.
     * @param slowestMs the longest time from request to answer.
     * @param longestPollMs the CPU time of the longest {@code poll()} during any check.
     * @param walkMs the baseline: the median CPU time of a full table scan that computes the same answer.
     * @param bytesPerExtent the heap use of the keeper's index.
     * @param wrongAnswers checks whose answer or count differs from the scan's.
     * @param longestStartPollMs the CPU time of the longest {@code poll()} during the keeper's startup.
     */
    public record Row(
            int extents,
            double medianMs,
            double slowestMs,
            double longestPollMs,
            double walkMs,
            double bytesPerExtent,
            int wrongAnswers,
            double longestStartPollMs) {
        double longestOfAllMs() {
            return Math.max(longestPollMs, longestStartPollMs);
        }
    }

    @Override
    public boolean hasFailed() {
        return rows.stream().anyMatch(row -> row.wrongAnswers > 0);
    }

    private double pollRatio(final Row row) {
        return row.longestOfAllMs() / rows.getFirst().longestOfAllMs();
    }

    @Override
    public void describe(final ReportText out) {
        out.table(rows)
                .column("extents", "%,d", Row::extents)
                .column("answer, ms", "%.0f", Row::medianMs)
                .column("slowest, ms", "%.0f", Row::slowestMs)
                .column("longest poll, ms", "%.1f", Row::longestPollMs)
                .column("at start, ms", "%.1f", Row::longestStartPollMs)
                .column("longest / first table's", "%.2f", this::pollRatio)
                .column("one scan, ms", "%.1f", Row::walkMs)
                .column("longest poll / scan", "%.3f", row -> row.longestPollMs / row.walkMs)
                .column("bytes per extent", "%.1f", Row::bytesPerExtent)
                .column("wrong", Row::wrongAnswers)
                .verdict("target", row -> row.slowestMs <= TARGET_MS && pollRatio(row) <= TARGET_POLL_RATIO);
        out.value("chunks", "%,d", chunks);
        out.value("checks per table", "%d", checks);
        out.note("The target is an answer within 5 s, and no poll over twice the longest with the first table.");
        out.conditions(machine);
    }
}
