package io.stowage.bench.micro;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.output.Machine;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs the benchmarks of this package under JMH, always with the allocation profiler. */
public final class MicroBenchmarks {
    static final String CHUNKS = "chunks";
    /** JMH's name for the bytes allocated per operation. */
    private static final String GARBAGE = "gc.alloc.rate.norm";

    private static final String BASELINE = FrameCopyBenchmark.class.getSimpleName() + ".copy";
    private static final String IGNORE_LOCK = "jmh.ignoreLock";

    private MicroBenchmarks() {}

    /**
     * Runs the selected benchmarks in sequence.
     *
     * @throws BenchException if none matches or one fails.
     */
    public static MicroReport run(
            final MicroOptions defaults, final List<String> jmhArguments, final PrintStream progress) {
        final Machine machine = Machine.now();
        final JmhArguments given = JmhArguments.parse(jmhArguments);
        final MicroOptions options = given.over(defaults);
        final List<MicroResult> results = results(measure(options, given, progress));
        final boolean garbageFree = results.stream().noneMatch(MicroResult::makesGarbage);
        return new MicroReport(results, garbageFree, given.jvmArguments(), options, machine);
    }

    private static Collection<RunResult> measure(
            final MicroOptions options, final JmhArguments given, final PrintStream progress) {
        if (options.sharesMachine()) {
            System.setProperty(IGNORE_LOCK, "true");
        }
        try {
            return new Runner(
                            given.complete(options),
                            OutputFormatFactory.createFormatInstance(progress, VerboseMode.NORMAL))
                    .run();
        } catch (final NoBenchmarksException e) {
            throw new BenchException("no benchmark matches '" + options.include() + "'; run all to see them", e);
        } catch (final RunnerException e) {
            throw new BenchException("the benchmarks did not run: " + e.getMessage(), e);
        }
    }

    private static List<MicroResult> results(final Collection<RunResult> runs) {
        final List<MicroResult> results = new ArrayList<>();
        final double baselineNs = baselineNs(runs);
        for (final RunResult run : runs) {
            results.add(result(run, baselineNs));
        }
        results.sort(Comparator.comparing(MicroResult::benchmark)
                .thenComparing(MicroResult::chunks, Comparator.nullsFirst(Comparator.naturalOrder())));
        return results;
    }

    /**
     * Converts a JMH result to a report row.
     *
     * @param baselineNs the CPU time of the copy baseline, or 0 if it was not measured.
     */
    public static MicroResult result(final RunResult run, final double baselineNs) {
        final Result<?> time = run.getPrimaryResult();
        final double cpuShare =
                secondary(run.getSecondaryResults(), CpuShareProfiler.SHARE).getScore();
        final double cpuNs = cpuNs(run);
        final double error = time.getScoreError();
        final boolean movesTheseBytes = name(run).startsWith(ReserveBenchmark.class.getSimpleName())
                || name(run).startsWith(baselineClass());
        return new MicroResult(
                name(run),
                chunks(run),
                time.getScore(),
                Double.isNaN(error) ? 0 : error,
                time.getStatistics().getMin(),
                cpuShare,
                cpuNs,
                secondary(run.getSecondaryResults(), GARBAGE).getStatistics().getPercentile(50),
                fewestOperations(run),
                movesTheseBytes && baselineNs > 0 ? cpuNs / baselineNs : null);
    }

    /** Returns the profiler metric named {@code figure} from JMH's secondary results. Throws if it is missing. */
    private static Result<?> secondary(final Map<String, ?> results, final String figure) {
        if (results.get(figure) instanceof Result<?> result) {
            return result;
        }
        throw new BenchException(
                "JMH reports no " + figure + "; use a JVM that counts what a thread allocates, such as HotSpot");
    }

    /**
     * Returns the CPU time per operation: the elapsed time multiplied by the process's CPU use, which is capped at one
     * core to exclude JIT compiler threads.
     */
    private static double cpuNs(final RunResult run) {
        final double share =
                secondary(run.getSecondaryResults(), CpuShareProfiler.SHARE).getScore();
        return run.getPrimaryResult().getScore() * Math.min(1, share);
    }

    private static long fewestOperations(final RunResult run) {
        long fewest = Long.MAX_VALUE;
        for (final BenchmarkResult fork : run.getBenchmarkResults()) {
            for (final IterationResult iteration : fork.getIterationResults()) {
                fewest = Math.min(fewest, iteration.getMetadata().getAllOps());
            }
        }
        return fewest;
    }

    private static double baselineNs(final Collection<RunResult> runs) {
        for (final RunResult run : runs) {
            if (name(run).equals(BASELINE)) {
                return cpuNs(run);
            }
        }
        return 0;
    }

    private static String baselineClass() {
        return FrameCopyBenchmark.class.getSimpleName();
    }

    private static @Nullable Integer chunks(final RunResult run) {
        final String value = run.getParams().getParam(CHUNKS);
        return value == null ? null : Integer.valueOf(value);
    }

    private static String name(final RunResult run) {
        final String qualified = run.getParams().getBenchmark();
        final int method = qualified.lastIndexOf('.');
        return qualified.substring(qualified.lastIndexOf('.', method - 1) + 1);
    }
}
