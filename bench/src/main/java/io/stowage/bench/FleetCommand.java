package io.stowage.bench;

import io.stowage.bench.daemons.FleetBenchmark;
import io.stowage.bench.daemons.FleetOptions;
import io.stowage.bench.daemons.FleetReport;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench fleet}: what thousands of chunk daemons cost a server, with extent managers beside them. */
@Command(
        name = "fleet",
        description =
                "Connects real chunk clients, which speak in datagrams, by name and with secrets to a server at its defaults: how soon all are healthy, what they cost it while they are quiet,"
                        + " and how soon all are served again after kill -9.")
final class FleetCommand extends BenchmarkCommand<FleetReport> {
    private static final int QUICK_CHUNKS = 100;
    private static final int QUICK_MANAGERS = 10;

    /** Longer than the pause between two keepalives. */
    private static final int QUICK_SECONDS = 3;

    @Option(
            names = "--quick",
            description = "100 daemons and 10 extent managers for a moment: shows that everything runs.")
    private boolean quick;

    @Option(names = "--chunks", defaultValue = "10000", description = "Daemons (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(
            names = "--ems",
            defaultValue = "0",
            description = "Extent managers beside them, each with a session over Aeron (default: ${DEFAULT-VALUE}).")
    private int managers;

    @Option(
            names = "--cluster",
            description = "They speak to a cluster of three members on this machine, of which the leader is killed.")
    private boolean isCluster;

    @Option(
            names = "--seconds",
            defaultValue = "30",
            description = "For which they are watched (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--late-ms",
            defaultValue = "0",
            description =
                    "The daemons' thread comes so much too late each time, as in a busy program (default: ${DEFAULT-VALUE}).")
    private int lateMs;

    @Option(
            names = "--directory",
            description = "Folder for the server's data, which is deleted in the end (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    FleetReport measure(final PrintStream progress) {
        return FleetBenchmark.run(
                quick
                        ? new FleetOptions(QUICK_CHUNKS, QUICK_MANAGERS, isCluster, QUICK_SECONDS, lateMs, directory)
                        : new FleetOptions(chunks, managers, isCluster, seconds, lateMs, directory),
                progress);
    }
}
