package io.stowage.bench.load;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The durable placement throughput of each system.
 *
 * @param wholeAllocations one keeper that also records each extent, in a SQLite table.
 * @param floorSyncsPerSecond the disk's median rate of sequential small writes with fdatasync.
 * @param notes remarks on skipped systems.
 */
public record DurableReport(
        List<Figures> figures, List<WholeAllocation> wholeAllocations, double floorSyncsPerSecond, List<String> notes) {
    /**
     * The results of one system under one workload.
     *
     * @param durable whether the system logs each extent before it replies.
     * @param extentsPerSecond the median over the rounds.
     * @param prefetchingOverThis the prefetching keeper's rate divided by this system's, as the median over the rounds;
     *     null unless requests are for one extent.
     * @param extents the total over all rounds, like the log's records and syncs.
     */
    public record Figures(
            String system,
            boolean durable,
            Demand demand,
            double extentsPerSecond,
            @Nullable Double prefetchingOverThis,
            long extents,
            long records,
            long syncs) {
        /** Returns the product name, such as {@code hdfs}. */
        public String family() {
            return system.split("-", 2)[0];
        }
    }

    /**
     * The results of one keeper with prefetching and asynchronous changes of a SQLite table.
     *
     * @param inFlight the number of allocations that are pending at a time.
     * @param extentsPerSecond the median over the rounds.
     * @param comparisons one for each durable peer and workload.
     */
    public record WholeAllocation(
            int inFlight, double extentsPerSecond, double min, double max, List<Comparison> comparisons) {}

    /** The keeper's rate divided by a peer's under a workload, as the median over the rounds. */
    public record Comparison(String peer, Demand demand, double ratio) {
        /** Returns a label such as "hdfs-namenode, 8 clients x 1". */
        public String title() {
            return peer + ", " + demand.text();
        }
    }
}
