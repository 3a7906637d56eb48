package io.stowage.bench;

import io.stowage.bench.replay.HistoryBenchmark;
import io.stowage.bench.replay.ReplayBenchmark;
import io.stowage.bench.replay.ReplayReport;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.standalone.StandaloneServer;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench replay}: compares replaying a journal with only reading it, and measures the time for a past state. */
@Command(name = "replay", description = "Compare journal replay with only reading the journal, and time past states.")
final class ReplayCommand extends BenchmarkCommand<ReplayReport> {
    private static final int ROUNDS = 5;
    private static final int QUICK_COMMANDS = 2_000;
    private static final int QUICK_CHUNKS = 100;
    private static final int HISTORY_ROUNDS = 3;
    private static final SnapshotSettings QUICK_SNAPSHOTS = new SnapshotSettings(100_000, 3, Long.MAX_VALUE, 0);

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
            names = "--history-commands",
            defaultValue = "10000000",
            description = "Commands of the journal for past states; 0 skips them (default: ${DEFAULT-VALUE}).")
    private int historyCommands;

    @Option(
            names = "--directory",
            description = "Directory for the journals, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    ReplayReport measure(final PrintStream progress) {
        if (quick) {
            return ReplayBenchmark.run(QUICK_CHUNKS, QUICK_COMMANDS, 1, directory, progress)
                    .with(HistoryBenchmark.run(QUICK_CHUNKS, QUICK_COMMANDS, QUICK_SNAPSHOTS, 1, directory, progress));
        }
        final ReplayReport rates = ReplayBenchmark.run(chunks, commands, ROUNDS, directory, progress);
        final SnapshotSettings defaults = new StandaloneServer.Context().snapshots();
        return historyCommands <= 0
                ? rates
                : rates.with(
                        HistoryBenchmark.run(chunks, historyCommands, defaults, HISTORY_ROUNDS, directory, progress));
    }
}
