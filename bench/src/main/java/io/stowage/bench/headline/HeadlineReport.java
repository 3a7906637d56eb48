package io.stowage.bench.headline;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stowage beside its peers.
 *
 * @param prefetchingRatios   of the row with prefetching, for each peer that ran.
 * @param floorSyncsPerSecond of the disk that had the logs.
 * @param notes               on what was left out, or is not alike.
 */
public record HeadlineReport(
        List<Row> rows, List<Ratio> prefetchingRatios, double floorSyncsPerSecond, List<String> notes, Machine machine)
        implements Report {
    private static final List<String> SYSTEMS = List.of("stowage", "hdfs", "ozone", "ceph");

    /** Keeps what is given. */
    public HeadlineReport {
        rows = List.copyOf(rows);
        prefetchingRatios = List.copyOf(prefetchingRatios);
        notes = List.copyOf(notes);
    }

    /**
     * One comparison.
     *
     * @param decimals that are worth printing.
     * @param figures  by system: one, or one for each size of request. A system that was not measured is missing.
     */
    public record Row(String title, int decimals, Map<String, List<Double>> figures) {
        String cell(final String system) {
            return figures.containsKey(system)
                    ? figures.get(system).stream()
                            .map(figure -> format("%,." + decimals + "f", figure))
                            .collect(Collectors.joining(" / "))
                    : "-";
        }
    }

    /** Stowage's throughput over a peer's: the median of the ratios within a round. */
    public record Ratio(String peer, double ratio, int target) {
        String text() {
            return "with prefetching / " + peer + ": " + format("%.1f", ratio) + " (target " + target + ": "
                    + Numbers.verdict(ratio >= target) + ")\n";
        }
    }

    @Override
    public String text() {
        final Table<Row> table = Table.of(rows).column("", Row::title);
        SYSTEMS.forEach(system -> table.column(system, row -> row.cell(system)));
        final StringBuilder text = new StringBuilder(table.text())
                .append("\n\nPairs are for 1 / 64 extents a request. Stowage's choice includes reservation and reply.")
                .append(" The rebuild is simulated,\nby the others' rules and not their products. The disk takes ")
                .append(format("%,.0f", floorSyncsPerSecond))
                .append(" fdatasyncs a second.\n")
                .append(
                        "With prefetching, the keeper takes each extent from a stock that it refills in durable batches.")
                .append(" The refills are timed;\nthe application's table is in memory.\n");
        prefetchingRatios.forEach(ratio -> text.append(ratio.text()));
        notes.forEach(note -> text.append("note: ").append(note).append('\n'));
        return text.append(machine.describe()).append('\n').toString();
    }
}
