package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The durable placement throughput of each system.
 *
 * @param floorSyncsPerSecond the disk's median rate of sequential small writes with fdatasync.
 * @param notes remarks on skipped systems.
 */
public record DurableReport(
        List<Figures> figures, double floorSyncsPerSecond, List<String> notes, Setup setup, Machine machine)
        implements Report {

    /**
     * The results of one system under one workload.
     *
     * @param durable whether the system logs each extent before it replies.
     * @param extentsPerSecond the median over the rounds.
     * @param oursOverThis Stowage's rate divided by this system's, as the median over the rounds.
     * @param prefetchingOverThis the same ratio for the prefetching keeper; null unless requests are for one extent.
     * @param extents the total over all rounds, like the log's records and syncs.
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
        /** Returns the product name, such as {@code hdfs}. */
        public String family() {
            return system.split("-", 2)[0];
        }

        /** Returns the display name. */
        public String title() {
            return durable ? system : system + " (not durable)";
        }
    }

    /** The conditions of the run. See {@link LoadReport.Setup} for the components. */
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
