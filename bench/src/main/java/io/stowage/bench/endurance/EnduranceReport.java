package io.stowage.bench.endurance;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;

/**
 * Results of the endurance benchmark.
 *
 * @param nsPerCommand the CPU time, including the load generator and queries.
 * @param wallNsPerCommand the elapsed time.
 * @param garbageBytes the heap bytes allocated after the warm-up.
 * @param results the number of replies per result code; refusals are provoked on purpose.
 * @param verified whether all totals matched their rows, before and after the final reports.
 * @param healed whether the engine's accounting matched the clients' state after the final reports and keepalives.
 */
public record EnduranceReport(
        EnduranceOptions options,
        long commands,
        long queries,
        double nsPerCommand,
        double wallNsPerCommand,
        long offHeapBytesStart,
        long offHeapBytesEnd,
        long warmUpCommands,
        long garbageBytes,
        double bytesPerCommand,
        Map<String, Long> results,
        long events,
        List<TableFill> tables,
        boolean verified,
        boolean healed,
        String stateHash,
        Machine machine)
        implements Report {
    /** The heap allocation allowed for the harness itself in a whole run. */
    static final long HARNESS_BYTES = 64 << 10;

    /**
     * The occupancy of an engine table.
     *
     * @param rows the rows in use at the end.
     * @param highWater the highest row count sampled.
     * @param capacity the maximum number of rows.
     */
    public record TableFill(String name, int rows, int highWater, int capacity) {}

    /**
     * Returns whether off-heap memory stayed constant, heap allocation stayed below {@link #HARNESS_BYTES}, and both
     * accounting checks passed.
     */
    public boolean passed() {
        return offHeapBytesStart == offHeapBytesEnd && garbageBytes < HARNESS_BYTES && verified && healed;
    }

    @Override
    public boolean hasFailed() {
        return !passed();
    }

    @Override
    public void describe(final ReportText out) {
        out.table(tables)
                .column("table", TableFill::name)
                .column("rows", "%,d", TableFill::rows)
                .column("high water", "%,d", TableFill::highWater)
                .column("capacity", "%,d", TableFill::capacity);
        out.value("commands", "%,d", commands);
        results.forEach((result, count) -> out.value("replies with " + result, "%,d", count));
        out.value("queries", "%,d", queries);
        out.value("events", "%,d", events);
        out.value("CPU time per command, with the load generator", "%.0f ns", nsPerCommand);
        out.value("elapsed time per command", "%.0f ns", wallNsPerCommand);
        out.value("off-heap memory at the start", "%,d B", offHeapBytesStart);
        out.value("off-heap memory at the end", "%,d B", offHeapBytesEnd);
        out.value("garbage after " + warmUpCommands + " warm-up commands", "%,d B", garbageBytes);
        out.value("totals match their rows", "%s", verified ? "yes" : "NO");
        out.value("accounting matches the final reports", "%s", healed ? "yes" : "NO");
        out.value("state hash", "%s", stateHash);
        out.conditions(options, machine);
    }
}
