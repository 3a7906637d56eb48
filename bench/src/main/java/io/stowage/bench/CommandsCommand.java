package io.stowage.bench;

import io.stowage.bench.commands.CommandsBenchmark;
import io.stowage.bench.commands.CommandsReport;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.production.StatusBenchmark;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench commands}: measures the run time of CLI commands. */
@Command(
        name = "commands",
        description =
                "Measure the run time of CLI commands against a local server, with 'java -version' as the baseline.")
final class CommandsCommand extends BenchmarkCommand<CommandsReport> {

    @Option(names = "--runs", defaultValue = "15", description = "Runs of each command (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            defaultValue = "./stowage",
            description = "The program to run (default: ${DEFAULT-VALUE}).")
    private Path launcher = Path.of("stowage");

    @Option(
            names = "--chunks",
            split = ",",
            paramLabel = "N",
            description =
                    "Instead, time 'status' and 'health' over TLS against one three-member cluster for each of these fleet sizes, such as 100,100000.")
    private List<Integer> chunks = new ArrayList<>();

    @Override
    CommandsReport measure(final PrintStream progress) {
        if (runs < 1) {
            throw new BenchException("runs must be at least 1, not " + runs);
        }
        return new CommandsReport(
                chunks.isEmpty()
                        ? CommandsBenchmark.run(launcher, runs)
                        : StatusBenchmark.run(launcher, chunks, runs, progress));
    }
}
