package io.stowage.bench.recover;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Results of the recovery benchmark, with one row per scenario.
 *
 * @param extentManagers the number of extent managers that shared the extents in the runs with several.
 */
public record RecoverReport(int extentManagers, List<Result> results, UnderLoad underLoad) implements Report {
    /**
     * The latency of users' requests, and the rebuild that competes with them.
     *
     * @param time the rebuild's time divided by the bound.
     */
    public record UnderLoad(double p99BeforeMs, double p99DuringMs, double slowestMs, double time) {}

    /**
     * The results of one scenario.
     *
     * @param copies the number of segments to rebuild.
     * @param boundSeconds the shortest time that the bandwidth allows.
     * @param time each system's rebuild time divided by the bound. Stowage has one keeper, and the other systems are models.
     * @param atRiskSeconds each system's time until no extent was without redundancy.
     * @param target the limit for Stowage's relative time.
     * @param severalManagers Stowage's relative time with {@link #extentManagers}, which have a copier of their own.
     * @param manyManagers the same with 1,023, or null if not measured.
     * @param mostSlots the peak number of slots that Stowage used on a chunk.
     * @param slots the slot limit per chunk.
     * @param runs the details of Stowage's runs, including those with other settings than the tutorial's.
     */
    public record Result(
            String scenario,
            String description,
            int copies,
            double boundSeconds,
            Map<String, Double> time,
            Map<String, Double> atRiskSeconds,
            double target,
            double severalManagers,
            @Nullable Double manyManagers,
            int mostSlots,
            int slots,
            List<Run> runs) {}

    /**
     * Stowage's result with one setup. The time is the mean of all seeds, and the peaks are the highest of any.
     *
     * @param setup {@code tutorial}; {@code capped} and {@code capped-thin} for the same with a cap; or a name that
     *     begins with {@code own-} for an application's own copier.
     * @param boundSeconds the shortest time that the bandwidth allows with this setup.
     * @param mostSlots the peak number of copies on a chunk.
     * @param mostCopies the peak number of copies in the cluster.
     * @param timeouts the copies that timed out, with all seeds together.
     * @param cap null without a cap.
     */
    public record Run(
            String setup,
            int keepers,
            double seconds,
            double boundSeconds,
            int mostSlots,
            int mostCopies,
            double longestCopySeconds,
            int timeouts,
            @Nullable Cap cap) {}

    /**
     * How a run kept to the operator's cap.
     *
     * @param periodSeconds the shortest period over which the cap is promised to hold.
     * @param peakShare the highest rate of any node and direction over such a period, as a share of the cap.
     */
    public record Cap(long bytesPerSecond, int periodSeconds, double peakShare) {}

    private record NamedRun(String name, Run run) {
        Cap cap() {
            return Objects.requireNonNull(run.cap);
        }
    }

    /** Returns whether Stowage exceeded a chunk's slots, or the cap with thick segments. Either fails the run. */
    public boolean isBroken() {
        return results.stream()
                .anyMatch(each ->
                        each.mostSlots > each.slots || each.runs.stream().anyMatch(RecoverReport::exceedsCap));
    }

    private static boolean exceedsCap(final Run run) {
        return run.setup.endsWith(Setup.CAPPED) && run.cap != null && run.cap.peakShare > 1;
    }

    @Override
    public boolean hasFailed() {
        return isBroken();
    }

    @Override
    public void describe(final ReportText out) {
        final String ours = RecoverBenchmark.OURS;
        final List<Result> risky = results.stream()
                .filter(each -> each.atRiskSeconds.getOrDefault(ours, 0.0) > 0)
                .toList();
        out.table(results)
                .column("lost; time / bound", RecoverReport::title)
                .column("copies", Result::copies)
                .column("bound, s", "%,.0f", Result::boundSeconds)
                .column("stowage", each -> figure(each.time.get(ours), 3))
                .column("own copier, " + extentManagers + " keepers", "%.3f", Result::severalManagers)
                .column("1,023 keepers", each -> figure(each.manyManagers, 3))
                .column("target", "%.2f", Result::target)
                .column("hdfs model", each -> figure(each.time.get("hdfs"), 3))
                .column("ozone model", each -> figure(each.time.get("ozone"), 3))
                .column("ceph model", each -> figure(each.time.get("ceph"), 3));
        out.table(risky)
                .column("seconds until nothing is at risk", RecoverReport::title)
                .column("stowage", each -> figure(each.atRiskSeconds.get(ours), 1))
                .column("hdfs model", each -> figure(each.atRiskSeconds.get("hdfs"), 1))
                .column("ozone model", each -> figure(each.atRiskSeconds.get("ozone"), 1))
                .column("ceph model", each -> figure(each.atRiskSeconds.get("ceph"), 1));
        final List<NamedRun> runs = results.stream()
                .flatMap(
                        result -> result.runs.stream().map(run -> new NamedRun(result.scenario + " " + run.setup, run)))
                .toList();
        out.table(runs)
                .column("stowage's runs", NamedRun::name)
                .column("keepers", each -> each.run.keepers)
                .column("time, s", "%,.0f", each -> each.run.seconds)
                .column("bound, s", "%,.0f", each -> each.run.boundSeconds)
                .column("time / bound", "%.3f", each -> each.run.seconds / each.run.boundSeconds)
                .column("most copies", each -> each.run.mostCopies)
                .column("longest copy, s", "%.1f", each -> each.run.longestCopySeconds)
                .column("timeouts", each -> each.run.timeouts);
        out.table(runs.stream().filter(each -> each.run.cap != null).toList())
                .column("with a cap and a failover", NamedRun::name)
                .column("keepers", each -> each.run.keepers)
                .column("cap, MB/s", "%,.0f", each -> each.cap().bytesPerSecond / 1e6)
                .column("period, s", each -> each.cap().periodSeconds)
                .column("highest rate / cap", "%.3f", each -> each.cap().peakShare)
                .column("mean rate / cap", "%.3f", each -> each.run.boundSeconds / each.run.seconds);
        out.value("users' p99 on links of 1 Gb/s, before a rebuild", "%.2f ms", underLoad.p99BeforeMs);
        out.value("the same, during it", "%.2f ms", underLoad.p99DuringMs);
        out.value("their slowest request during it", "%.0f ms", underLoad.slowestMs);
        out.atMost("users' p99, during / before", 3, underLoad.p99DuringMs / underLoad.p99BeforeMs, "");
        out.atMost("that rebuild's time / bound", 1.5, underLoad.time, "");
        out.note("The other systems are models of their scheduling rules, with their default limits.");
    }

    private static String title(final Result result) {
        return result.scenario + ": " + result.description;
    }

    private static String figure(final @Nullable Double value, final int digits) {
        return value == null ? "-" : format("%." + digits + "f", value);
    }
}
