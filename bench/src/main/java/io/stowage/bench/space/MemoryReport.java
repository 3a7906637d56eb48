package io.stowage.bench.space;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * The memory use of an engine under load.
 *
 * @param ems the number of extent managers, each with a thick and a thin row on every chunk.
 * @param offHeapBytes the size of all tables and indexes, which are allocated at startup.
 * @param heapBytes the live heap before the load and after each tenth of it.
 * @param garbageBytes the heap bytes allocated by the engine's thread.
 * @param residentBytes the process's final resident set size, or 0 if unavailable.
 * @param snapshot the cost of a snapshot of the final state.
 */
public record MemoryReport(
        int chunks,
        int ems,
        long offHeapBytes,
        List<TableRow> tables,
        List<Long> heapBytes,
        long commands,
        long garbageBytes,
        long residentBytes,
        SnapshotFigures snapshot,
        Machine machine)
        implements Report {
    private static final double MIB = 1 << 20;
    private static final double TARGET_MIB = 256;
    private static final double TARGET_START_MS = 1_000;

    /** The used and maximum row counts of an engine table. */
    public record TableRow(String name, long rows, long capacity) {}

    @Override
    public void describe(final ReportText out) {
        out.table(tables)
                .column("table", TableRow::name)
                .column("rows", "%,d", TableRow::rows)
                .column("capacity", "%,d", TableRow::capacity);
        out.value("chunks", "%,d", chunks);
        out.value("extent managers", "%,d", ems);
        out.value("commands", "%,d", commands);
        out.value("heap before", "%,.1f MiB", heapBytes.getFirst() / MIB);
        out.value("heap after", "%,.1f MiB", heapBytes.getLast() / MIB);
        out.value("garbage of the engine thread", "%,d B", garbageBytes);
        out.value("resident memory, with the JVM and the benchmark", "%,.1f MiB", residentBytes / MIB);
        out.value("snapshot size", "%,.1f MiB", snapshot.bytes() / MIB);
        out.value("writing the snapshot", "%,.0f ms", snapshot.publishMs());
        out.value("baseline: reading its bytes", "%,.0f ms", snapshot.readMs());
        out.atMost("off-heap memory", TARGET_MIB, offHeapBytes / MIB, "MiB");
        out.atMost("start from the snapshot", TARGET_START_MS, snapshot.startMs(), "ms");
        out.conditions(machine);
    }
}
