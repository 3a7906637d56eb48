package io.stowage.bench;

import io.stowage.bench.network.NetworkBenchmark;
import io.stowage.bench.network.NetworkReport;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench network}: checks which nodes are isolated under simulated network faults. */
@Command(
        name = "network",
        description =
                "Measure which nodes are isolated in simulated networks with known faults, and the cost of detection.")
final class NetworkCommand extends BenchmarkCommand<NetworkReport> {
    private static final int NODES = 2_500;
    private static final int PERIODS = 400;
    private static final int FEWER = 10;

    @Option(names = "--quick", description = "A small cluster for a short time: a smoke test.")
    private boolean quick;

    @Override
    NetworkReport measure(final PrintStream progress) {
        final int part = quick ? FEWER : 1;
        return NetworkBenchmark.run(NODES / part, PERIODS / part, progress);
    }
}
