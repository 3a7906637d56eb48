package io.stowage.bench;

import io.stowage.bench.latency.LatencyBenchmark;
import io.stowage.bench.latency.LatencyChart;
import io.stowage.bench.latency.LatencyOptions;
import io.stowage.bench.latency.LatencyReport;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench latency}: measures allocation latency during rebuilds, balance, snapshots and leader changes. */
@Command(
        name = "latency",
        description =
                "Measure allocation latency with and without prefetching during a rebuild, balance, a snapshot and leader changes.")
final class LatencyCommand extends BenchmarkCommand<LatencyReport> {
    @Option(
            names = "--rate",
            defaultValue = "1000",
            description = "Allocations per second of each keeper (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--chunks", description = "Size of the fleet (default: 10000; 100 with --quick).")
    private @Nullable Integer chunks;

    @Option(
            names = "--event-seconds",
            description = "Minimum time of the warm-up and of each event (default: 12; 2 with --quick).")
    private @Nullable Integer eventSeconds;

    @Option(
            names = "--quick",
            description = "A small fleet and a long election timeout: a smoke test; results are not meaningful.")
    private boolean quick;

    @Option(names = "--charts", paramLabel = "DIR", description = "Write an SVG chart here.")
    private @Nullable Path charts;

    @Option(
            names = "--directory",
            description = "Directory for the members' files, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    LatencyReport measure(final PrintStream progress) {
        return LatencyBenchmark.run(
                new LatencyOptions(
                        rate,
                        Objects.requireNonNullElse(chunks, quick ? 100 : 10_000),
                        Objects.requireNonNullElse(eventSeconds, quick ? 2 : 12),
                        quick,
                        directory),
                progress);
    }

    @Override
    void afterPrinting(final LatencyReport report) {
        if (charts != null) {
            LatencyChart.write(report, charts);
        }
    }
}
