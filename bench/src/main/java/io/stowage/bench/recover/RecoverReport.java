package io.stowage.bench.recover;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a run of the benchmark showed. Times are multiples of the shortest possible one, but for those at risk, which count in copies.
 *
 * @param extentManagers among which the extents were divided.
 * @param results        a row for each scenario.
 */
public record RecoverReport(int extentManagers, List<Result> results) implements Report {
    /**
     * A scenario and how everybody did.
     *
     * @param copies       segments to rebuild.
     * @param bound        the shortest time possible, in times that one copy takes.
     * @param time         by who rebuilt it, the time until all was redundant, over the bound.
     * @param atRisk       by who rebuilt it, the time until no extent was left that could not lose another segment, in times that one copy takes.
     * @param target       that Stowage's time is to keep.
     * @param fewManagers  Stowage's time with one extent manager, over the bound.
     * @param manyManagers the same with 1,024; null: not measured.
     * @param mostSlots    the most slots that Stowage held at a chunk.
     * @param slots        that a chunk has.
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

    /** Whether more slots were held than there are: true: the run has failed. */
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
