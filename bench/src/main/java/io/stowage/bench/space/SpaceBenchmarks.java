package io.stowage.bench.space;

import io.stowage.bench.micro.CpuShareProfiler;
import io.stowage.bench.micro.MicroBenchmarks;
import io.stowage.bench.micro.MicroOptions;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;

/** Runs the space accounting benchmarks under JMH, and compares their times in a small and a large cluster. */
public final class SpaceBenchmarks {
    /** Name of the benchmark whose operation is a whole report. */
    static final String REPORT = "report";

    private static final int SMALL = 100;
    private static final int LARGE = 10_000;
    private static final int QUICK_LARGE = 400;
    private static final String ALL = "io\\.stowage\\.bench\\.space\\..*";

    private SpaceBenchmarks() {}

    /**
     * Returns the options for a full run.
     *
     * @param iterations the measured iterations per fork and cluster size.
     */
    public static MicroOptions full(final int forks, final int iterations, final String include) {
        return new MicroOptions(List.of(SMALL, LARGE), ALL + include, forks, 2 * iterations, 300, false);
    }

    /** Returns the options for a smoke test, whose timings are not meaningful. */
    public static MicroOptions quick(final String include) {
        return new MicroOptions(List.of(SMALL, QUICK_LARGE), ALL + include, 1, 2, 50, true);
    }

    /** Runs the selected benchmarks at both cluster sizes. */
    public static SpaceReport run(final MicroOptions options, final PrintStream progress) {
        final Machine machine = Machine.now();
        final List<SpaceResult> results = new ArrayList<>();
        for (final RunResult run : MicroBenchmarks.measure(options, progress)) {
            results.add(result(run, options.chunks(), 0));
            results.add(result(run, options.chunks(), 1));
        }
        final int small = options.chunks().getFirst();
        final int large = options.chunks().getLast();
        return new SpaceReport(
                results,
                SpaceReport.ratios(results, small, large),
                List.of(TableSizes.of(small), TableSizes.of(large)),
                options,
                machine);
    }

    /**
     * Extracts the result for the cluster size at index {@code turn} of {@code sizes} from JMH's iterations, which
     * alternate between the sizes.
     */
    private static SpaceResult result(final RunResult run, final List<Integer> sizes, final int turn) {
        final String benchmark = run.getParams().getBenchmark();
        final String operation = benchmark.substring(benchmark.lastIndexOf('.') + 1);
        final int chunks = sizes.get(turn);
        final Touch touch = Touch.valueOf(run.getParams().getParam("touch"));
        final int perOperation = operation.equals(REPORT) ? SpaceFixture.rowsOfAReport(touch, chunks) : 1;
        final List<Double> cpuNs = new ArrayList<>();
        final List<Double> bytes = new ArrayList<>();
        long operations = Long.MAX_VALUE;
        for (final BenchmarkResult fork : run.getBenchmarkResults()) {
            int index = 0;
            for (final IterationResult iteration : fork.getIterationResults()) {
                if (index++ % sizes.size() != turn) {
                    continue;
                }
                final double share = MicroBenchmarks.secondary(iteration.getSecondaryResults(), CpuShareProfiler.SHARE)
                        .getScore();
                cpuNs.add(iteration.getPrimaryResult().getScore() * Math.min(1, share) / perOperation);
                bytes.add(MicroBenchmarks.secondary(iteration.getSecondaryResults(), MicroBenchmarks.GARBAGE)
                                .getScore()
                        / perOperation);
                operations = Math.min(operations, iteration.getMetadata().getAllOps() * perOperation);
            }
        }
        return new SpaceResult(
                operation,
                touch,
                chunks,
                Numbers.median(cpuNs, Double::doubleValue),
                Collections.min(cpuNs),
                Numbers.median(bytes, Double::doubleValue),
                operations);
    }
}
