package io.stowage.bench;

import io.stowage.bench.journal.JournalBenchmark;
import io.stowage.bench.journal.JournalOptions;
import io.stowage.bench.journal.JournalReport;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench journal}: compares journal appends and group commit with their baselines. */
@Command(
        name = "journal",
        description =
                "Compare journal appends with a memory-mapped copy and plain Chronicle Queue, and group commit with fdatasync.")
final class JournalCommand extends BenchmarkCommand<JournalReport> {
    private static final int ROUNDS = 9;
    private static final int COMMITS = 2000;
    private static final long ROUND_BYTES = 128L << 20;

    @Option(names = "--quick", description = "One short round: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--command-bytes",
            defaultValue = "128",
            description = "Length of a command (default: ${DEFAULT-VALUE}).")
    private int commandBytes;

    @Option(
            names = "--directory",
            description =
                    "Directory on the disk to measure; the files are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    JournalReport measure(final PrintStream progress) {
        final JournalOptions options = quick
                ? new JournalOptions(commandBytes, 1 << 20, 5, 1, directory)
                : new JournalOptions(commandBytes, ROUND_BYTES, COMMITS, ROUNDS, directory);
        return JournalBenchmark.run(options, progress);
    }
}
