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
 * What a run showed.
 *
 * @param ratios  Stowage over the echo, which had the same machine at nearly the same time.
 * @param outages of both, without service after the leader was killed; empty where none was.
 * @param stall   of a cluster of Stowage that saved its state; null where it did not.
 * @param setup   under what conditions.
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
     * Time from a kill of the leader to the next answer in the same session.
     *
     * @param of                the system.
     * @param p90Ns             90th percentile, nanoseconds.
     * @param electionTimeoutNs silence of the leader after which the others elect, nanoseconds.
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

        /** The median by the silence after which the others elect. */
        double medianShare() {
            return p50Ns / (double) electionTimeoutNs;
        }

        /** The least value that so many of a hundred do not exceed. */
        private static long percentile(final long[] sorted, final int percent) {
            return sorted[Math.max(0, (sorted.length * percent + 99) / 100 - 1)];
        }
    }

    /**
     * Longest time from the moment at which a command was due to its answer.
     *
     * @param snapshots of the whole cluster.
     * @param chunks    of the fleet.
     * @param spaceRows that were reported.
     * @param aloneNs   without a snapshot, nanoseconds.
     * @param medianNs  beside a snapshot, the median of all, nanoseconds.
     * @param longestNs beside any, nanoseconds.
     */
    public record Stall(int snapshots, int chunks, long spaceRows, long aloneNs, long medianNs, long longestNs) {}

    /**
     * The conditions.
     *
     * @param members           of each cluster.
     * @param sync              what an acknowledged command survived.
     * @param journal           whether members of Stowage wrote journals beside the log.
     * @param idleStrategy      of all threads.
     * @param reserveBytes      length of a reservation, bytes.
     * @param reserveReplyBytes length of its reply, bytes.
     * @param freeBytes         length of a free, bytes.
     * @param freeReplyBytes    length of its reply, bytes.
     * @param chunks            of the fleet.
     * @param window            commands in flight of the pipelined load.
     * @param rounds            in which both took turns.
     * @param turnMillis        time of a turn, milliseconds.
     * @param loadAverageAtTheEnd processes that ran or wanted to.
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
