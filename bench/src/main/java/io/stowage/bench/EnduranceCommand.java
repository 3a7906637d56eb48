package io.stowage.bench;

import io.stowage.bench.endurance.EnduranceBenchmark;
import io.stowage.bench.endurance.EnduranceOptions;
import io.stowage.bench.endurance.EnduranceReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench endurance}: one engine under a long and varied load. */
@Command(
        name = "endurance",
        description =
                "One engine under a long and varied load: memory must stay constant, no garbage be made, the view be true.")
final class EnduranceCommand extends BenchmarkCommand<EnduranceReport> {
    private static final int CHUNKS = 256;
    private static final int EMS = 64;

    @Option(
            names = "--commands",
            defaultValue = "100000000",
            description = "Commands to apply (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Option(names = "--seed", defaultValue = "1", description = "Of all that varies (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    EnduranceReport measure(final PrintStream progress) {
        return EnduranceBenchmark.run(new EnduranceOptions(commands, CHUNKS, EMS, seed), progress);
    }
}
