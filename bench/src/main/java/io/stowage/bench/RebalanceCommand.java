package io.stowage.bench;

import io.stowage.bench.rebalance.RebalanceBenchmark;
import io.stowage.bench.rebalance.RebalanceReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench rebalance}: measures the data moved by balance and drains, and the accuracy of their time estimates. */
@Command(
        name = "rebalance",
        description =
                "Compare the bytes that balance moves with the minimum and with simple rules; measure drain estimates and planning cost.")
final class RebalanceCommand extends BenchmarkCommand<RebalanceReport> {

    @Option(names = "--quick", description = "Small clusters and few runs: a smoke test.")
    private boolean quick;

    @Option(names = "--cost-only", description = "Measure only the CPU time of planning and of the state hash.")
    private boolean costOnly;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Random seed for the clusters and copy times (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Override
    RebalanceReport measure(final PrintStream progress) {
        return RebalanceBenchmark.run(quick, costOnly, seed, progress);
    }
}
