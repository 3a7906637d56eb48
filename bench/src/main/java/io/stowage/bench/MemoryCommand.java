package io.stowage.bench;

import io.stowage.bench.space.MemoryBenchmark;
import io.stowage.bench.space.MemoryReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench memory}: measures the engine's memory use and its start from a snapshot. */
@Command(
        name = "memory",
        description =
                "Off-heap memory of 10,000 chunks x 64 extent managers, the heap over 10 million commands, and the time"
                        + " of a start from a snapshot.")
final class MemoryCommand extends BenchmarkCommand<MemoryReport> {
    private static final int QUICK_CHUNKS = 100;
    private static final long QUICK_COMMANDS = 4_000;

    @Option(names = "--quick", description = "A short run at 100 chunks: a smoke test.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "10000", description = "Chunks (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--commands",
            defaultValue = "10000000",
            description = "Commands to work through (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Override
    MemoryReport measure(final PrintStream progress) {
        return quick
                ? MemoryBenchmark.run(QUICK_CHUNKS, QUICK_COMMANDS, progress)
                : MemoryBenchmark.run(chunks, commands, progress);
    }
}
