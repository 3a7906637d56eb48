package io.stowage.bench;

import io.stowage.bench.replay.ReplayBenchmark;
import io.stowage.bench.replay.ReplayReport;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench replay}: compares replaying a journal with only reading it. */
@Command(name = "replay", description = "Compare journal replay with only reading the journal.")
final class ReplayCommand extends BenchmarkCommand<ReplayReport> {
    private static final int ROUNDS = 5;
    private static final int QUICK_COMMANDS = 2_000;
    private static final int QUICK_CHUNKS = 100;

    @Option(names = "--quick", description = "One short round: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "10000", description = "Size of the fleet (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--commands",
            defaultValue = "3000000",
            description = "Commands of each journal (default: ${DEFAULT-VALUE}).")
    private int commands;

    @Option(
            names = "--directory",
            description = "Directory for the journals, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    ReplayReport measure(final PrintStream progress) {
        return quick
                ? ReplayBenchmark.run(QUICK_CHUNKS, QUICK_COMMANDS, 1, directory, progress)
                : ReplayBenchmark.run(chunks, commands, ROUNDS, directory, progress);
    }
}
