package io.stowage.bench.replicas;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * The rates of 4 KiB writes, each beside its baseline.
 *
 * @param readGarbageBytes what a daemon allocates for a read of 4 KiB, beside one copy of the data.
 */
public record ReplicasReport(
        List<Row> rows, double readGarbageBytes, ReplicasBenchmark.Options options, Machine machine) implements Report {
    /** The medians of one workload's rounds. */
    public record Row(String workload, double perSecond, double baselinePerSecond, double ratio, double target) {}

    @Override
    public void describe(final ReportText out) {
        out.table(rows)
                .column("writes of 4 KiB", Row::workload)
                .column("a second", "%,.0f", Row::perSecond)
                .column("baseline", "%,.0f", Row::baselinePerSecond);
        rows.forEach(row -> out.atLeast(row.workload + " / baseline", row.target, row.ratio, ""));
        out.atMost("a daemon's garbage for a read", 500, readGarbageBytes, "bytes");
        out.note(
                "The baseline of durable writes sends three copies without TLS, and overwrites and flushes one file for each.");
        out.note(
                "The baseline of one extent is the same with many. These daemons store nothing, and reply after 1 ms.");
        out.conditions(options, machine);
    }
}
