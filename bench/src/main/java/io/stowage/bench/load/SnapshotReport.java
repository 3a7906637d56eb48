package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * What a server under load notices of its snapshots.
 *
 * @param options       of the run.
 * @param spaceRows     rows that were reported.
 * @param snapshotBytes of the newest snapshot.
 * @param snapshotMs    that it took to make one, median, milliseconds.
 * @param phases        without a snapshot, and while one is made.
 */
public record SnapshotReport(
        SnapshotOptions options,
        long spaceRows,
        long snapshotBytes,
        double snapshotMs,
        List<Phase> phases,
        Machine machine)
        implements Report {
    private static final double TARGET_MS = 50;
    private static final double NS_PER_MICRO = 1_000.0;

    /**
     * The same load, with or without a snapshot beside it.
     *
     * @param name           of the phase.
     * @param pauseMs        longest time between two steps of the server's loop, the median of all rounds, milliseconds.
     * @param longestPauseMs the longest of all rounds, milliseconds.
     * @param p50Ns          of reservations, from the moment at which they were due, nanoseconds.
     * @param p99Ns          99th percentile, nanoseconds.
     * @param p999Ns         99.9th percentile, nanoseconds.
     */
    public record Phase(
            String name,
            double pauseMs,
            double longestPauseMs,
            long p50Ns,
            long p99Ns,
            long p999Ns,
            long maxNs,
            long commands) {}

    @Override
    public void describe(final ReportText out) {
        out.table(phases)
                .column("event loop", Phase::name)
                .column("longest pause ms", "%,.1f", Phase::pauseMs)
                .column("worst round", "%,.1f", Phase::longestPauseMs)
                .column("p50 us", "%,.1f", each -> each.p50Ns / NS_PER_MICRO)
                .column("p99 us", "%,.1f", each -> each.p99Ns / NS_PER_MICRO)
                .column("p99.9 us", "%,.1f", each -> each.p999Ns / NS_PER_MICRO)
                .column("max us", "%,.1f", each -> each.maxNs / NS_PER_MICRO)
                .column("commands", "%,d", Phase::commands);
        out.value("space rows", "%,d", spaceRows);
        out.value("snapshot size", "%,d B", snapshotBytes);
        out.value("time per snapshot", "%,.0f ms", snapshotMs);
        out.atMost("longest pause during a snapshot", TARGET_MS, phases.getLast().longestPauseMs, "ms");
        out.conditions(options, machine);
    }
}
