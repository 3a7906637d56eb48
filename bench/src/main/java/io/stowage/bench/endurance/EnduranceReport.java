package io.stowage.bench.endurance;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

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

    /** Keeps what is given. */
    public EnduranceReport {
        results = Map.copyOf(results);
        tables = List.copyOf(tables);
    }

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
    public String text() {
        final String table = Table.of(tables)
                .column("table", TableFill::name)
                .column("rows", "%,d", TableFill::rows)
                .column("high water", "%,d", TableFill::highWater)
                .column("capacity", "%,d", TableFill::capacity)
                .text();
        final String answers = results.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(each -> String.format(Locale.ROOT, "%s %,d", each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "));
        return String.join(
                "\n",
                String.format(Locale.ROOT, "commands          %,d, and %,d queries in between", commands, queries),
                String.format(
                        Locale.ROOT,
                        "time              %.0f ns a command on the processor, %.0f ns by the clock, generator included",
                        nsPerCommand,
                        wallNsPerCommand),
                String.format(
                        Locale.ROOT,
                        "off-heap          %,d bytes at the start, %,d at the end",
                        offHeapBytesStart,
                        offHeapBytesEnd),
                String.format(
                        Locale.ROOT,
                        "garbage           %,d bytes after the first %,d commands: %.6f a command",
                        garbageBytes,
                        warmUpCommands,
                        bytesPerCommand),
                "answers           " + answers,
                format("events            %,d", events),
                "sums              " + (verified ? "agree with their rows" : "DO NOT AGREE"),
                "after reports     " + (healed ? "every chunk's view is the truth" : "VIEWS DIFFER FROM THE TRUTH"),
                "state hash        " + stateHash,
                "",
                table,
                "",
                machine.describe(),
                "");
    }
}
