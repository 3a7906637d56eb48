package io.stowage.bench.cluster;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.load.LoadReport;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Results of the cluster benchmark.
 *
 * @param ratios Stowage's figures divided by the echo's from the same rounds.
 * @param outages each system's downtime after leader kills; empty if no leader was killed.
 * @param stall the waits during snapshots; null if none was taken.
 */
public record ClusterReport(
        List<LoadReport.Ratio> ratios,
        List<LoadReport.Figures> figures,
        List<Outage> outages,
        @Nullable Stall stall,
        Setup setup,
        Machine machine)
        implements Report {
    private static final double NS_PER_MILLI = 1_000_000.0;

    /**
     * The distribution of the downtime after a leader change, until the next reply.
     *
     * @param of the system's name.
     * @param electionTimeoutNs the time without a leader heartbeat after which an election starts.
     */
    public record Outage(String of, int kills, long minNs, long p50Ns, long p90Ns, long maxNs, long electionTimeoutNs) {
        static Outage of(final String system, final long[] timesNs, final long electionTimeoutNs) {
            final long[] sortedNs = LongStream.of(timesNs).sorted().toArray();
            return new Outage(
                    system,
                    sortedNs.length,
                    sortedNs[0],
                    percentile(sortedNs, 50),
                    percentile(sortedNs, 90),
                    sortedNs[sortedNs.length - 1],
                    electionTimeoutNs);
        }

        /** Returns the median downtime divided by the election timeout. */
        double medianShare() {
            return p50Ns / (double) electionTimeoutNs;
        }

        /** Returns a percentile by the nearest-rank method. */
        private static long percentile(final long[] sorted, final int percent) {
            return sorted[Math.max(0, (sorted.length * percent + 99) / 100 - 1)];
        }
    }

    /**
     * The longest command latencies with and without snapshots, measured from when each command was due.
     *
     * @param aloneNs the longest latency without a snapshot.
     * @param medianNs the median, over all snapshots, of the longest latency during each.
     * @param longestNs the longest latency during any snapshot.
     */
    public record Stall(int snapshots, int chunks, long spaceRows, long aloneNs, long medianNs, long longestNs) {}

    /**
     * The conditions of the run. Byte counts are message lengths.
     *
     * @param sync the durability level.
     * @param journal whether Stowage's members wrote journals in addition to the replicated log.
     * @param window the commands in flight in the pipelined workload.
     */
    public record Setup(
            int members,
            String sync,
            boolean journal,
            String idleStrategy,
            int reserveBytes,
            int reserveReplyBytes,
            int freeBytes,
            int freeReplyBytes,
            int chunks,
            int window,
            int rounds,
            long turnMillis,
            double loadAverageAtTheEnd) {}

    @Override
    public void describe(final ReportText out) {
        LoadReport.describe(out, ratios, figures);
        describe(out, outages);
        if (stall != null) {
            out.value("snapshots", "%d", stall.snapshots);
            out.value("chunks in a snapshot", "%,d", stall.chunks);
            out.value("space rows in a snapshot", "%,d", stall.spaceRows);
            out.value("longest wait during a snapshot, median", "%s ms", millis(stall.medianNs));
            out.value("longest wait during any snapshot", "%s ms", millis(stall.longestNs));
            out.value("longest wait without a snapshot", "%s ms", millis(stall.aloneNs));
        }
        out.note("Members are processes on loopback. Each command reserves or frees one extent of 3 thick replicas.");
        out.conditions(setup, machine);
    }

    static void describe(final ReportText out, final List<Outage> outages) {
        out.table(outages)
                .column("without service", Outage::of)
                .column("kills", Outage::kills)
                .column("min ms", each -> millis(each.minNs))
                .column("p50 ms", each -> millis(each.p50Ns))
                .column("p90 ms", each -> millis(each.p90Ns))
                .column("max ms", each -> millis(each.maxNs))
                .column("p50 / election timeout", "%.2f", Outage::medianShare);
    }

    static String millis(final long ns) {
        return format("%,.0f", ns / NS_PER_MILLI);
    }
}
