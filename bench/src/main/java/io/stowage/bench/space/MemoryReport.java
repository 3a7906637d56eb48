package io.stowage.bench.space;

import static io.stowage.bench.output.Numbers.format;
import static io.stowage.bench.output.Numbers.verdict;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Locale;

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
    private static final long TARGET_BYTES = 256L << 20;
    private static final double TARGET_START_MS = 1_000;

    /** Keeps what is given. */
    public MemoryReport {
        tables = List.copyOf(tables);
        heapBytes = List.copyOf(heapBytes);
    }

    /**
     * A table.
     *
     * @param capacity rows at most.
     */
    public record TableRow(String name, long rows, long capacity) {}

    @Override
    public String text() {
        return String.join(
                "\n",
                Table.of(tables)
                        .column("table", TableRow::name)
                        .column("rows", "%,d", TableRow::rows)
                        .column("capacity", "%,d", TableRow::capacity)
                        .text(),
                "",
                String.format(
                        Locale.ROOT,
                        "off-heap   %s of at most %s: %s",
                        mebibytes(offHeapBytes),
                        mebibytes(TARGET_BYTES),
                        verdict(offHeapBytes <= TARGET_BYTES)),
                String.format(
                        Locale.ROOT,
                        "heap       %s before and %s after %,d commands",
                        mebibytes(heapBytes.getFirst()),
                        mebibytes(heapBytes.getLast()),
                        commands),
                format("garbage    %,d bytes of the engine's thread over these commands", garbageBytes),
                format("resident   %s, the JVM and the benchmark included", mebibytes(residentBytes)),
                String.format(
                        Locale.ROOT,
                        "snapshot   %s, published in %,.0f ms",
                        mebibytes(snapshot.bytes()),
                        snapshot.publishMs()),
                String.format(
                        Locale.ROOT,
                        "start      %.1f x reading its bytes (%,.0f ms): %,.0f ms of less than %,.0f ms: %s",
                        snapshot.startMs() / snapshot.readMs(),
                        snapshot.readMs(),
                        snapshot.startMs(),
                        TARGET_START_MS,
                        verdict(snapshot.startMs() < TARGET_START_MS)),
                "",
                String.format(Locale.ROOT, "%,d chunks x %d extent managers; %s%n", chunks, ems, machine.describe()));
    }

    private static String mebibytes(final long bytes) {
        return format("%,.1f MiB", bytes / (double) (1 << 20));
    }
}
