package io.stowage.bench;

import io.stowage.bench.cluster.FailoverBenchmark;
import io.stowage.bench.cluster.FailoverOptions;
import io.stowage.bench.cluster.FailoverReport;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bench failover}: compares the downtime after a leader failure with etcd's, or counts needless elections in a
 * soak test.
 */
@Command(
        name = "failover",
        description =
                "Measure failover beside etcd, if that is installed, and planned hand-overs. Or count needless elections in a soak test.")
final class FailoverCommand extends BenchmarkCommand<FailoverReport> {
    private static final int KILLS = 15;
    private static final int HAND_OVERS = 5;

    @Option(
            names = "--members",
            defaultValue = "3",
            description = "Members of each cluster, 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int members;

    @Option(names = "--kills", description = "Leaders of each cluster to kill (default: 15; 0 in a soak test).")
    private @Nullable Integer kills;

    @Option(names = "--hand-overs", description = "Planned hand-overs (default: 5; 0 in a soak test).")
    private @Nullable Integer handOvers;

    @Option(
            names = "--soak-seconds",
            description = "Run a soak test for this long: steady requests and periodic snapshots, and no failure.")
    private int soakSeconds;

    @Option(
            names = "--busy-threads",
            defaultValue = "0",
            description = "Threads that spin during the soak test (default: ${DEFAULT-VALUE}).")
    private int busyThreads;

    @Option(
            names = "--snapshot-seconds",
            defaultValue = "120",
            description = "Time between snapshots in the soak test (default: ${DEFAULT-VALUE}).")
    private int snapshotSeconds;

    @Option(
            names = "--chunks",
            defaultValue = "10000",
            description = "Size of the fleet in the soak test (default: ${DEFAULT-VALUE}).")
    private int chunks;

    @Option(names = "--member-option", description = "Additional JVM option for Stowage's members. Repeatable.")
    private List<String> memberOptions = new ArrayList<>();

    @Option(
            names = "--directory",
            description = "Directory for the members' files, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    FailoverReport measure(final PrintStream progress) {
        final boolean isSoak = soakSeconds > 0;
        return FailoverBenchmark.run(
                new FailoverOptions(
                        members,
                        Objects.requireNonNullElse(kills, isSoak ? 0 : KILLS),
                        Objects.requireNonNullElse(handOvers, isSoak ? 0 : HAND_OVERS),
                        soakSeconds,
                        busyThreads,
                        snapshotSeconds,
                        chunks,
                        memberOptions,
                        directory),
                progress);
    }
}
