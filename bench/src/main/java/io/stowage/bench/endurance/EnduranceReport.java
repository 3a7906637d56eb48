package io.stowage.bench.endurance;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;

/**
 * What a run showed.
 *
 * @param options           of the run.
 * @param commands          that the engine applied.
 * @param queries           that it answered in between.
 * @param nsPerCommand      time on a processor, generator and queries included, nanoseconds.
 * @param wallNsPerCommand  time by the clock, nanoseconds.
 * @param offHeapBytesStart memory of all tables before the first command.
 * @param offHeapBytesEnd   after the last.
 * @param warmUpCommands    that went before garbage was counted.
 * @param garbageBytes      that the thread allocated after them.
 * @param results           how many commands were answered how; what is refused is refused on purpose.
 * @param events            that the engine sent.
 * @param tables            how full each table is.
 * @param verified          whether all sums agreed with their rows, in the middle and at the end.
 * @param healed            whether the view of every chunk was the truth, once all had reported and kept alive.
 * @param stateHash         of the state at the end.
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
    /** What the measurement itself may leave on the heap in a whole run, bytes. */
    static final long HARNESS_BYTES = 64 << 10;

    /**
     * How full a table is.
     *
     * @param name      of the table.
     * @param rows      in use at the end.
     * @param highWater most rows that were seen in use at the same time.
     * @param capacity  rows at most.
     */
    public record TableFill(String name, int rows, int highWater, int capacity) {}

    /** Whether it held: true if memory did not grow, no garbage was made and the state is right. */
    public boolean held() {
        return offHeapBytesStart == offHeapBytesEnd && garbageBytes < HARNESS_BYTES && verified && healed;
    }

    @Override
    public boolean hasFailed() {
        return !held();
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
