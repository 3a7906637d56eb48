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
 * All operations at both sizes.
 *
 * @param ratios  of the sizes.
 * @param sizes   of the tables.
 * @param options how it was measured.
 */
public record SpaceReport(
        List<SpaceResult> results, List<Ratio> ratios, List<TableSizes> sizes, MicroOptions options, Machine machine)
        implements Report {
    /** The ratio that is aimed at where the same chunks are touched. */
    static final double TARGET = 1.3;

    /**
     * What a large cluster costs over a small one.
     *
     * @param touch     which chunks it names.
     * @param small     in the small cluster.
     * @param large     in the large cluster.
     * @param ratio     of their median times.
     * @param bestRatio of their best times.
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

    /** Whether any operation makes garbage: true from a byte an operation on, if they make more in an iteration than JMH itself may. */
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
