package io.stowage.bench;

import io.stowage.bench.daemons.FleetBenchmark;
import io.stowage.bench.daemons.FleetOptions;
import io.stowage.bench.daemons.FleetReport;
import io.stowage.bench.harness.Checkout;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bench fleet}: measures a server's resource use with thousands of chunk daemons and, optionally, extent
 * managers.
 */
@Command(
        name = "fleet",
        description =
                "Connect authenticated datagram chunk clients to a server with default settings. Measures the time until"
                        + " all are healthy, their idle cost, and the reconnect time after kill -9.")
final class FleetCommand extends BenchmarkCommand<FleetReport> {
    private static final int QUICK_CHUNKS = 100;
    private static final int QUICK_MANAGERS = 10;

    /** The measurement time with {@code --quick}, which must exceed the keepalive interval. */
    private static final int QUICK_SECONDS = 3;

    @Option(names = "--quick", description = "Smoke test: 100 daemons and 10 extent managers.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "10000", description = "Daemons (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--ems",
            defaultValue = "0",
            description = "Extent managers, each with an Aeron session (default: ${DEFAULT-VALUE}).")
    private int managers;

    @Option(names = "--cluster", description = "Connect to a local three-member cluster, and kill its leader.")
    private boolean isCluster;

    @Option(
            names = "--tls",
            description = "Like --cluster, with TLS, encryption, disk flushes and 100 chunks per node.")
    private boolean isTls;

    @Option(names = "--extents", description = "Extents to report. Their managers then connect after the chunks.")
    private long extents;

    @Option(
            names = "--seconds",
            defaultValue = "30",
            description = "Duration of the observation (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--late-ms",
            defaultValue = "0",
            description =
                    "Scheduling delay of the daemons' thread, to simulate a busy process (default: ${DEFAULT-VALUE}).")
    private int lateMs;

    @Option(
            names = "--directory",
            description = "Directory for the server's data, which is deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    FleetReport measure(final PrintStream progress) {
        return FleetBenchmark.run(
                quick
                        ? new FleetOptions(
                                QUICK_CHUNKS,
                                QUICK_MANAGERS,
                                extents,
                                isCluster,
                                isTls,
                                QUICK_SECONDS,
                                lateMs,
                                directory)
                        : new FleetOptions(chunks, managers, extents, isCluster, isTls, seconds, lateMs, directory),
                Objects.requireNonNullElse(Checkout.root(), Path.of(".")).resolve("stowage"),
                progress);
    }
}
