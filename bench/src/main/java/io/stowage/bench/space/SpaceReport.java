package io.stowage.bench.space;

import io.stowage.bench.micro.MicroOptions;
import io.stowage.bench.micro.MicroResult;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The times of all accounting operations in a small and a large cluster.
 *
 * @param sizes the table sizes of both clusters.
 */
public record SpaceReport(
        List<SpaceResult> results, List<Ratio> ratios, List<TableSizes> sizes, MicroOptions options, Machine machine)
        implements Report {
    /** The target for the large cluster's time divided by the small one's, when the same chunks are accessed. */
    static final double TARGET = 1.3;

    /**
     * An operation's time in the large cluster divided by that in the small one.
     *
     * @param touch the chunks that the operation accesses.
     * @param ratio the ratio of the median times.
     * @param bestRatio the ratio of the best times.
     */
    public record Ratio(
            String operation, Touch touch, SpaceResult small, SpaceResult large, double ratio, double bestRatio) {}

    static List<Ratio> ratios(final List<SpaceResult> results, final int small, final int large) {
        final List<Ratio> ratios = new ArrayList<>();
        for (final SpaceResult one : results) {
            if (one.chunks() == small) {
                results.stream()
                        .filter(isTheSame(one, large))
                        .map(other -> new Ratio(
                                one.operation(),
                                one.touch(),
                                one,
                                other,
                                other.cpuNs() / one.cpuNs(),
                                other.bestCpuNs() / one.bestCpuNs()))
                        .forEach(ratios::add);
            }
        }
        ratios.sort(Comparator.comparing(Ratio::touch).thenComparing(Ratio::operation));
        return ratios;
    }

    private static Predicate<SpaceResult> isTheSame(final SpaceResult one, final int chunks) {
        return other -> other.chunks() == chunks
                && other.touch() == one.touch()
                && other.operation().equals(one.operation());
    }

    /** Returns whether any operation allocates, as defined by {@link MicroResult#isGarbage}. */
    public boolean makesGarbage() {
        return results.stream().anyMatch(each -> MicroResult.isGarbage(each.bytesPerOp(), each.operations()));
    }

    @Override
    public boolean hasFailed() {
        return makesGarbage();
    }

    @Override
    public void describe(final ReportText out) {
        final TableSizes small = sizes.getFirst();
        final TableSizes large = sizes.getLast();
        out.table(ratios)
                .column(
                        "operation",
                        each -> each.operation.equals(SpaceBenchmarks.REPORT) ? "report, per row" : each.operation)
                .column("touched", each -> each.touch == Touch.SAME ? "the same " + Touch.SAME_CHUNKS : "all")
                .column("cpu ns at " + small.chunks(), "%.1f", each -> each.small.cpuNs())
                .column("at " + large.chunks(), "%.1f", each -> each.large.cpuNs())
                .column("ratio", "%.2f", Ratio::ratio)
                .column("best ns at " + small.chunks(), "%.1f", each -> each.small.bestCpuNs())
                .column("at " + large.chunks(), "%.1f", each -> each.large.bestCpuNs())
                .column("ratio", "%.2f", Ratio::bestRatio)
                .column("B/op", "%.3f", each -> each.large.bytesPerOp());
        out.note("The target is a ratio of " + TARGET + " when the same chunks are touched.");
        out.note("When all are touched, the large cluster's tables exceed the CPU caches.");
        out.conditions(small, large, machine);
    }
}
