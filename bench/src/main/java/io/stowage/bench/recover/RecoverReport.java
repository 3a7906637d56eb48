package io.stowage.bench.recover;

import io.stowage.bench.output.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a run of the benchmark showed. Times are multiples of the shortest possible one, but for those at risk, which count in copies.
 *
 * @param extentManagers among which the extents were divided.
 * @param results        a row for each scenario.
 */
public record RecoverReport(int extentManagers, List<Result> results) {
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

    /** For people. */
    public String text() {
        final Table times = new Table(
                "time / shortest possible",
                "copies",
                "shortest",
                "stowage",
                "target",
                "1 em",
                "1,024 ems",
                "hdfs",
                "ozone",
                "ceph");
        final Table risks = new Table("copy times until nothing is at risk", "stowage", "hdfs", "ozone", "ceph");
        for (final Result each : results) {
            final String name = each.scenario + ": " + each.description;
            times.row(
                    name,
                    each.copies,
                    figure(each.bound, 1),
                    figure(each.time.get(RecoverBenchmark.OURS), 3),
                    figure(each.target, 2),
                    figure(each.fewManagers, 3),
                    figure(each.manyManagers, 3),
                    figure(each.time.get("hdfs"), 3),
                    figure(each.time.get("ozone"), 3),
                    figure(each.time.get("ceph"), 3));
            if (each.atRisk.getOrDefault(RecoverBenchmark.OURS, 0.0) > 0) {
                risks.row(
                        name,
                        figure(each.atRisk.get(RecoverBenchmark.OURS), 2),
                        figure(each.atRisk.get("hdfs"), 2),
                        figure(each.atRisk.get("ozone"), 2),
                        figure(each.atRisk.get("ceph"), 2));
            }
        }
        return times.text() + System.lineSeparator() + System.lineSeparator() + risks.text();
    }

    private static String figure(final @Nullable Double value, final int digits) {
        return value == null ? "-" : String.format(Locale.ROOT, "%." + digits + "f", value);
    }
}
