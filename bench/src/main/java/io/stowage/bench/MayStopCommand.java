package io.stowage.bench;

import io.stowage.bench.harness.Bounds;
import io.stowage.bench.load.MayStopBenchmark;
import io.stowage.bench.load.MayStopReport;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bench may-stop}: measures how long an {@code ExtentKeeper} takes to answer whether nodes can be stopped
 * safely, and its longest poll.
 */
@Command(
        name = "may-stop",
        description = "Time until a keeper has answered a stop check, and its longest poll, by the size of its table.")
final class MayStopCommand extends BenchmarkCommand<MayStopReport> {
    private static final int CHECKS = 10;

    @Option(names = "--quick", description = "A small table: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "1000", description = "Size of the fleet (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--extents",
            split = ",",
            defaultValue = "100000,1000000,4000000",
            description = "Sizes of the table (default: ${DEFAULT-VALUE}).")
    private List<Integer> extents = List.of();

    @Override
    MayStopReport measure(final PrintStream progress) {
        extents.forEach(count -> Bounds.require("extents", count, 1_000, 20_000_000));
        return quick
                ? MayStopBenchmark.run(40, List.of(2_000), 2, progress)
                : MayStopBenchmark.run(chunks, extents, CHECKS, progress);
    }
}
