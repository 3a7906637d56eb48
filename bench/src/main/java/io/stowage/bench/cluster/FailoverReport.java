package io.stowage.bench.cluster;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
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
        List<Outage> outages,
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

    /**
     * Results of the soak test.
     *
     * @param needlessElections leadership terms that began although no member failed.
     * @param memberTimeouts how often any member entered an election. A single follower doing so starts no new term.
     * @param longestStallNs the longest duty cycle of a member's consensus thread since its start.
     * @param longestWaitNs the longest latency of an answered command.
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
            double maxLoadAverage) {}

    static FailoverReport of(
            final List<Outage> outages,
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
    public void describe(final ReportText out) {
        out.table(outages)
                .column("without service", Outage::of)
                .column("kills", Outage::kills)
                .column("min ms", each -> millis(each.minNs()))
                .column("p50 ms", each -> millis(each.p50Ns()))
                .column("p90 ms", each -> millis(each.p90Ns()))
                .column("max ms", each -> millis(each.maxNs()))
                .column("p50 / election timeout", "%.2f", Outage::medianShare);
        if (ratio != null) {
            out.atMost("median, stowage / etcd " + etcdVersion, TARGET, ratio, "");
        } else if (medianNs(outages, STOWAGE).isPresent()) {
            out.note("There is no comparison, because etcd is not on the PATH (Debian package etcd-server).");
        }
        if (soak != null) {
            out.atMost("needless elections", 0, (double) soak.needlessElections, "");
            out.conditions(soak);
        }
        out.value("load average at the end", "%.2f", loadAverageAtTheEnd);
        out.note("Members are processes on loopback, with default timeouts. Every write is forced to disk.");
        out.conditions(machine);
    }

    private static String millis(final long ns) {
        return Numbers.format("%,.0f", ns / 1e6);
    }

    private static Optional<Long> medianNs(final List<Outage> outages, final String system) {
        return outages.stream()
                .filter(outage -> outage.of().equals(system))
                .map(Outage::p50Ns)
                .findFirst();
    }
}
