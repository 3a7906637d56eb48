package io.stowage.bench;

import io.stowage.bench.micro.MicroOptions;
import io.stowage.bench.space.SpaceBenchmarks;
import io.stowage.bench.space.SpaceReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench space}: times each space accounting operation in a small and a large cluster. */
@Command(
        name = "space",
        description =
                "Measure each update and query of the space accounting, at 100 and at 10,000 chunks x 64 extent managers.")
final class SpaceCommand extends BenchmarkCommand<SpaceReport> {

    @Option(
            names = "--quick",
            description = "One short iteration at 100 and 400 chunks: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--include",
            defaultValue = ".*",
            description = "Only operations whose names match this regular expression.")
    private String include = ".*";

    @Option(names = "--forks", defaultValue = "3", description = "JVMs for each row (default: ${DEFAULT-VALUE}).")
    private int forks;

    @Option(
            names = "--iterations",
            defaultValue = "5",
            description =
                    "Measured iterations of 0.3 seconds at each size in each JVM (default: ${DEFAULT-VALUE}); as many warm up.")
    private int iterations;

    @Override
    SpaceReport measure(final PrintStream progress) {
        final String operations = "\\." + include;
        final MicroOptions options =
                quick ? SpaceBenchmarks.quick(operations) : SpaceBenchmarks.full(forks, iterations, operations);
        return SpaceBenchmarks.run(options, progress);
    }
}
