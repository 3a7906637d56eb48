package io.stowage.bench.load;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How many extents each system placed and made durable.
 *
 * @param floorSyncsPerSecond small writes with fdatasync on the same disk, one after the other; median of the rounds.
 * @param notes               on what was left out.
 */
public record DurableReport(
        List<Figures> figures, double floorSyncsPerSecond, List<String> notes, Setup setup, Machine machine)
        implements Report {
    /** Keeps what is given. */
    public DurableReport {
        figures = List.copyOf(figures);
        notes = List.copyOf(notes);
    }

    /**
     * One system under one demand.
     *
     * @param durable          whether its log holds each extent before the answer.
     * @param extentsPerSecond median of the rounds, beside the least and the greatest.
     * @param oursOverThis     median of the ratios within a round.
     * @param prefetchingOverThis the same for the keeper with prefetching; null unless a request is for one extent.
     * @param extents          of all rounds, and the records and syncs of its log meanwhile.
     */
    public record Figures(
            String system,
            boolean durable,
            Demand demand,
            double extentsPerSecond,
            double min,
            double max,
            double oursOverThis,
            @Nullable Double prefetchingOverThis,
            long extents,
            long records,
            long syncs) {
        /** The product that it is part of, as {@code hdfs}. */
        public String family() {
            return system.split("-", 2)[0];
        }

        /** Its name for people. */
        public String title() {
            return durable ? system : system + " (not durable)";
        }
    }

    /** The conditions, named as in {@link LoadReport.Setup}. */
    public record Setup(
            String idleStrategy,
            int chunks,
            int rounds,
            long sliceMillis,
            String fileSystem,
            double loadAverageAtTheEnd) {}

    @Override
    public String text() {
        final StringBuilder text = new StringBuilder(Table.of(figures)
                .column("placed and durable", Figures::title)
                .column("clients", each -> each.demand().clients())
                .column("a request", each -> each.demand().extents())
                .column("extents/s", "%,.0f", Figures::extentsPerSecond)
                .column("min", "%,.0f", Figures::min)
                .column("max", "%,.0f", Figures::max)
                .column("stowage / this", "%.2f", Figures::oursOverThis)
                .column("prefetching / this", "%.2f", Figures::prefetchingOverThis)
                .column(
                        "extents a sync",
                        "%,.1f",
                        each -> each.syncs() == 0 ? null : (double) each.extents() / each.syncs())
                .column("records an extent", "%.3f", each -> (double) each.records() / each.extents())
                .text());
        text.append("\n\nfloor: ").append(format("%,.0f", floorSyncsPerSecond));
        text.append(" fdatasyncs a second on ").append(setup.fileSystem()).append('\n');
        notes.forEach(note -> text.append("note: ").append(note).append('\n'));
        return text + "three replicas among " + setup.chunks() + " chunks, half full; idle strategy "
                + setup.idleStrategy() + "; " + setup.rounds() + " rounds of " + setup.sliceMillis()
                + " ms a turn; bench/peers/README.md says what differs\n" + machine.describe() + " at the start, "
                + format("%.2f", setup.loadAverageAtTheEnd()) + " at the end\n";
    }
}
