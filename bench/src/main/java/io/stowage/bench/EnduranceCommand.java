package io.stowage.bench;

import io.stowage.bench.endurance.EnduranceBenchmark;
import io.stowage.bench.endurance.EnduranceOptions;
import io.stowage.bench.endurance.EnduranceReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench endurance}: runs one engine under a long and varied load. */
@Command(
        name = "endurance",
        description =
                "Run one engine under a long, varied load, and check for constant memory, no garbage and correct accounting.")
final class EnduranceCommand extends BenchmarkCommand<EnduranceReport> {
    private static final int CHUNKS = 256;
    private static final int EMS = 64;

    @Option(
            names = "--commands",
            defaultValue = "100000000",
            description = "Commands to apply (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Option(names = "--seed", defaultValue = "1", description = "Random seed (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    EnduranceReport measure(final PrintStream progress) {
        return EnduranceBenchmark.run(new EnduranceOptions(commands, CHUNKS, EMS, seed), progress);
    }
}
