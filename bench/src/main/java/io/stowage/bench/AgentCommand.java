package io.stowage.bench;

import io.stowage.bench.daemons.AgentBenchmark;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Bounds;
import io.stowage.bench.harness.RunDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench agent}: measures what an agent costs on a node with many files. */
@Command(name = "agent", description = "CPU use and keepalive intervals of an agent whose chunks hold many files.")
final class AgentCommand extends BenchmarkCommand<AgentBenchmark.Result> {
    @Option(names = "--chunks", defaultValue = "24", description = "Chunks (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(names = "--files", defaultValue = "50000", description = "Files in each chunk (default: ${DEFAULT-VALUE}).")
    private int files;

    @Option(
            names = "--seconds",
            defaultValue = "60",
            description = "Length of the warm-up, and of the measurement (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--directory", description = "Where to create the files (default: the temporary directory).")
    private @Nullable Path directory;

    @Override
    AgentBenchmark.Result measure(final PrintStream progress) {
        Bounds.require("chunks", chunks, 1, 64);
        Bounds.require("files", files, 1, 1_000_000);
        Bounds.require("seconds", seconds, 5, 86_400);
        try (RunDirectory run = new RunDirectory(directory)) {
            return new AgentBenchmark(run.path(), chunks).run(files, seconds, progress);
        } catch (final IOException e) {
            throw new BenchException("the benchmark failed: " + e, e);
        }
    }
}
