package io.stowage.bench;

import io.stowage.bench.load.SnapshotBenchmark;
import io.stowage.bench.load.SnapshotOptions;
import io.stowage.bench.load.SnapshotReport;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench snapshot}: measures how background snapshots affect a server under load. */
@Command(
        name = "snapshot",
        description =
                "Measure event loop stalls with and without a background snapshot of 10,000 chunks x 64 extent managers.")
final class SnapshotCommand extends BenchmarkCommand<SnapshotReport> {
    private static final int QUICK_CHUNKS = 100;
    private static final int QUICK_EXTENT_MANAGERS = 4;

    @Option(names = "--quick", description = "One snapshot at 100 chunks: a smoke test.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "10000", description = "Chunks (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--rounds",
            defaultValue = "10",
            description = "Snapshots that are measured (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--rate",
            defaultValue = "10000",
            description = "Commands per second during the snapshot (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--directory",
            description =
                    "Directory for journal and snapshots, which is deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    SnapshotReport measure(final PrintStream progress) {
        final SnapshotOptions options = quick
                ? new SnapshotOptions(QUICK_CHUNKS, QUICK_EXTENT_MANAGERS, 1, rate, directory)
                : new SnapshotOptions(chunks, SnapshotOptions.EXTENT_MANAGERS, rounds, rate, directory);
        return SnapshotBenchmark.run(options, progress);
    }
}
