package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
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
    public void describe(final ReportText out) {
        out.table(figures)
                .column("placed and durable", Figures::title)
                .column("clients", each -> each.demand().clients())
                .column("per request", each -> each.demand().extents())
                .column("extents/s", "%,.0f", Figures::extentsPerSecond)
                .column("min", "%,.0f", Figures::min)
                .column("max", "%,.0f", Figures::max)
                .column("stowage / this", "%.2f", Figures::oursOverThis)
                .column("prefetching / this", "%.2f", Figures::prefetchingOverThis)
                .column(
                        "extents per sync",
                        "%,.1f",
                        each -> each.syncs() == 0 ? null : (double) each.extents() / each.syncs())
                .column("records per extent", "%.3f", each -> (double) each.records() / each.extents());
        out.value("disk baseline", "%,.0f fdatasyncs/s", floorSyncsPerSecond);
        out.note("Extents have three replicas. bench/peers/README.md describes how the systems differ.");
        notes.forEach(out::note);
        out.conditions(setup, machine);
    }
}
