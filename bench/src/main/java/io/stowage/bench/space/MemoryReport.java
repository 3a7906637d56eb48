package io.stowage.bench.space;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * Memory of an engine at work.
 *
 * @param chunks        in the cluster.
 * @param ems           extent managers, each with a thick and a thin row on every chunk.
 * @param offHeapBytes  of all tables and indexes, taken at start.
 * @param tables        rows of each.
 * @param heapBytes     used after a collection: before the work, and behind each part of it.
 * @param garbageBytes  allocated on the heap by the engine's thread meanwhile.
 * @param residentBytes of the whole process at the end; 0 where the system does not tell.
 * @param snapshot      of the state at the end.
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

    /**
     * A table.
     *
     * @param capacity rows at most.
     */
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
