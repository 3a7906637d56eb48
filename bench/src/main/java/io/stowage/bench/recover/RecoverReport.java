package io.stowage.bench.recover;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Results of the recovery benchmark, with one row per scenario.
 *
 * @param extentManagers the number of extent managers that shared the extents.
 */
public record RecoverReport(int extentManagers, List<Result> results) implements Report {
    /**
     * The results of one scenario.
     *
     * @param copies the number of segments to rebuild.
     * @param bound the shortest possible time, in copy durations.
     * @param time each system's rebuild time divided by the bound.
     * @param atRisk each system's time until no extent was without redundancy, in copy durations.
     * @param target the limit for Stowage's relative time.
     * @param fewManagers Stowage's relative time with one extent manager.
     * @param manyManagers the same with 1,024, or null if not measured.
     * @param mostSlots the peak number of slots that Stowage used on a chunk.
     * @param slots the slot limit per chunk.
     */
    public record Result(
            String scenario,
            String description,
            int copies,
            double bound,
            Map<String, Double> time,
            Map<String, Double> atRisk,
            double target,
            double fewManagers,
            @Nullable Double manyManagers,
            int mostSlots,
            int slots) {}

    /** Returns whether Stowage exceeded a chunk's limit on concurrent copies, which fails the run. */
    public boolean isBroken() {
        return results.stream().anyMatch(each -> each.mostSlots > each.slots);
    }

    @Override
    public boolean hasFailed() {
        return isBroken();
    }

    @Override
    public void describe(final ReportText out) {
        final String ours = RecoverBenchmark.OURS;
        final List<Result> risky = results.stream()
                .filter(each -> each.atRisk.getOrDefault(ours, 0.0) > 0)
                .toList();
        out.table(results)
                .column("time / shortest possible", RecoverReport::title)
                .column("copies", Result::copies)
                .column("shortest", "%.1f", Result::bound)
                .column("stowage", each -> figure(each.time.get(ours), 3))
                .column("target", "%.2f", Result::target)
                .column("1 em", "%.3f", Result::fewManagers)
                .column("1,024 ems", each -> figure(each.manyManagers, 3))
                .column("hdfs", each -> figure(each.time.get("hdfs"), 3))
                .column("ozone", each -> figure(each.time.get("ozone"), 3))
                .column("ceph", each -> figure(each.time.get("ceph"), 3));
        out.table(risky)
                .column("copy times until nothing is at risk", RecoverReport::title)
                .column("stowage", each -> figure(each.atRisk.get(ours), 2))
                .column("hdfs", each -> figure(each.atRisk.get("hdfs"), 2))
                .column("ozone", each -> figure(each.atRisk.get("ozone"), 2))
                .column("ceph", each -> figure(each.atRisk.get("ceph"), 2));
    }

    private static String title(final Result result) {
        return result.scenario + ": " + result.description;
    }

    private static String figure(final @Nullable Double value, final int digits) {
        return value == null ? "-" : format("%." + digits + "f", value);
    }
}
