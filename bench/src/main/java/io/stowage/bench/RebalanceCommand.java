package io.stowage.bench;

import io.stowage.bench.rebalance.RebalanceBenchmark;
import io.stowage.bench.rebalance.RebalanceReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench rebalance}: what balance and drains move, and whether their ends can be foretold. */
@Command(
        name = "rebalance",
        description =
                "Bytes that balance moves, beside the least possible and simpler rules; whether drains end when they say; what planning costs.")
final class RebalanceCommand extends BenchmarkCommand<RebalanceReport> {

    @Option(names = "--quick", description = "Small clusters and few runs: shows that everything runs.")
    private boolean quick;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Draws the clusters and the times of copies (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    RebalanceReport measure(final PrintStream progress) {
        return RebalanceBenchmark.run(quick, seed, progress);
    }
}
