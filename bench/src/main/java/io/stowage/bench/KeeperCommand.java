package io.stowage.bench;

import io.stowage.bench.harness.Bounds;
import io.stowage.bench.load.KeeperBenchmark;
import io.stowage.bench.load.KeeperReport;
import io.stowage.server.config.IdleStrategyKind;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench keeper}: measures whole allocations, including their entries in the extent table. */
@Command(
        name = "keeper",
        description = "Allocations of one keeper with the SQLite table, with blocking and asynchronous table changes.")
final class KeeperCommand extends BenchmarkCommand<KeeperReport> {
    @Option(names = "--quick", description = "Few chunks and short turns: a smoke test; timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--rounds",
            defaultValue = "5",
            description = "Measured rounds of about five seconds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--idle",
            defaultValue = "backoff",
            description = "Idle strategy of server and keeper: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private IdleStrategyKind idle = IdleStrategyKind.BACKOFF;

    @Option(
            names = "--directory",
            description = "Directory for journal and tables, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    KeeperReport measure(final PrintStream progress) {
        Bounds.require("rounds", rounds, 1, 20);
        return KeeperBenchmark.run(
                quick
                        ? new KeeperBenchmark.Options(1, 20, 20, idle)
                        : new KeeperBenchmark.Options(rounds, 600, 1_000, idle),
                directory,
                progress);
    }
}
