package io.stowage.bench.load;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;

/**
 * The effect of background snapshots on a server under load.
 *
 * @param snapshotBytes the size of the last snapshot.
 * @param snapshotMs the median time to take a snapshot.
 * @param phases the results without a snapshot, then during one.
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
     * The results with or without a concurrent snapshot. Percentiles are reservation latencies, measured from when each
     * was due.
     *
     * @param pauseMs the median, over the rounds, of the event loop's longest pause.
     * @param longestPauseMs the longest pause in any round.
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
