package io.stowage.bench.cluster;

import static io.stowage.bench.cluster.ClusterReport.millis;
import static io.stowage.bench.output.Numbers.format;
import static io.stowage.bench.output.Numbers.verdict;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Results of the failover benchmark.
 *
 * @param ratio       Stowage's median time without service divided by etcd's; null without etcd.
 * @param etcdVersion null if etcd did not run.
 * @param soak        null without a soak test.
 * @param machine     at the start.
 */
public record FailoverReport(
        List<ClusterReport.Outage> outages,
        @Nullable Double ratio,
        @Nullable String etcdVersion,
        @Nullable Soak soak,
        Machine machine,
        double loadAverageAtTheEnd)
        implements Report {
    static final String STOWAGE = "stowage";
    static final String ETCD = "etcd";
    static final String HAND_OVER = "stowage, hand-over";

    private static final double TARGET = 1.2;

    /** Copies the list. */
    public FailoverReport {
        outages = List.copyOf(outages);
    }

    /**
     * Results of the soak test.
     *
     * @param needlessElections leadership terms that began, although no member failed.
     * @param memberTimeouts    times that a member gave up its leader or its followers. One follower alone causes no election.
     * @param longestStallNs    longest duty cycle of a member's consensus thread since its start.
     * @param longestWaitNs     of a command that was answered.
     */
    public record Soak(
            int seconds,
            int busyThreads,
            int chunks,
            long commands,
            int snapshots,
            long needlessElections,
            long memberTimeouts,
            long longestStallNs,
            long longestWaitNs,
            double meanLoadAverage,
            double maxLoadAverage) {
        private String text() {
            return "soak test: " + seconds + " s, " + busyThreads + " busy threads, " + format("%,d", chunks)
                    + " chunks, " + format("%,d", commands) + " commands, " + snapshots + " snapshots\n"
                    + "needless elections: " + needlessElections + " (target 0, " + verdict(needlessElections == 0)
                    + "); timeouts of single members: " + memberTimeouts + '\n'
                    + "longest stall of a consensus thread " + millis(longestStallNs)
                    + " ms; longest wait of a command " + millis(longestWaitNs) + " ms\n"
                    + "load average: mean " + format("%.1f", meanLoadAverage) + ", highest "
                    + format("%.1f", maxLoadAverage) + "\n\n";
        }
    }

    static FailoverReport of(
            final List<ClusterReport.Outage> outages,
            final @Nullable String etcdVersion,
            final @Nullable Soak soak,
            final Machine machine) {
        final Double ratio = medianNs(outages, STOWAGE)
                .flatMap(ownNs -> medianNs(outages, ETCD).map(etcdNs -> ownNs / (double) etcdNs))
                .orElse(null);
        return new FailoverReport(
                outages, ratio, etcdVersion, soak, machine, Machine.now().loadAverage());
    }

    @Override
    public String text() {
        return ClusterReport.outagesText(outages) + ratioText() + (soak == null ? "" : soak.text())
                + "members on loopback, each a process, with default timeouts; every write is forced to disk\n"
                + machine.describe() + " at the start, " + format("%.2f", loadAverageAtTheEnd) + " at the end\n";
    }

    private String ratioText() {
        if (ratio != null) {
            return "median, stowage / etcd " + etcdVersion + ": " + format("%.2f", ratio) + " (target at most " + TARGET
                    + ", " + verdict(ratio <= TARGET) + ")\n\n";
        }
        return medianNs(outages, STOWAGE).isPresent()
                ? "no comparison: etcd is not on the PATH (Debian package etcd-server)\n\n"
                : "";
    }

    private static Optional<Long> medianNs(final List<ClusterReport.Outage> outages, final String system) {
        return outages.stream()
                .filter(outage -> outage.of().equals(system))
                .map(ClusterReport.Outage::p50Ns)
                .findFirst();
    }
}
