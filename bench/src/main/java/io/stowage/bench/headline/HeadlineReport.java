package io.stowage.bench.headline;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stowage beside its peers.
 *
 * @param floorSyncsPerSecond of the disk that had the logs.
 * @param notes               on what was left out, or is not alike.
 */
public record HeadlineReport(List<Row> rows, double floorSyncsPerSecond, List<String> notes, Machine machine)
        implements Report {
    private static final List<String> SYSTEMS = List.of("stowage", "hdfs", "ozone", "ceph");

    /** Keeps what is given. */
    public HeadlineReport {
        rows = List.copyOf(rows);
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

    @Override
    public String text() {
        final Table<Row> table = Table.of(rows).column("", Row::title);
        SYSTEMS.forEach(system -> table.column(system, row -> row.cell(system)));
        final StringBuilder text = new StringBuilder(table.text())
                .append("\n\nPairs are for 1 / 64 extents a request. Stowage's choice includes reservation and reply.")
                .append(" The rebuild is simulated,\nby the others' rules and not their products. The disk takes ")
                .append(format("%,.0f", floorSyncsPerSecond))
                .append(" fdatasyncs a second.\n");
        notes.forEach(note -> text.append("note: ").append(note).append('\n'));
        return text.append(machine.describe()).append('\n').toString();
    }
}
