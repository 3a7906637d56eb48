package io.stowage.bench;

import io.stowage.bench.cluster.ClusterBenchmark;
import io.stowage.bench.cluster.ClusterOptions;
import io.stowage.bench.cluster.ClusterReport;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.SyncLevel;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench cluster}: compares a cluster on loopback with an Aeron Cluster echo service. */
@Command(
        name = "cluster",
        description =
                "Compare a cluster on loopback with an Aeron Cluster echo service, then measure downtime during failover and snapshots.")
final class ClusterCommand extends BenchmarkCommand<ClusterReport> {
    private static final int SECONDS = 40;
    private static final int ROUNDS = 10;
    private static final int WARM_UP_ROUNDS = 5;
    private static final int CHUNKS = 1_000;
    private static final int KILLS = 3;
    private static final int SNAPSHOTS = 5;
    private static final int SNAPSHOT_CHUNKS = 10_000;
    private static final int QUICK_SECONDS = 4;
    private static final int QUICK_ROUNDS = 2;
    private static final int QUICK_CHUNKS = 20;

    @Option(
            names = "--quick",
            description = "Smoke test: four seconds, 20 chunks, no failovers. Timings are not meaningful.")
    private boolean quick;

    @Option(
            names = "--members",
            defaultValue = "3",
            description = "Members of each cluster, 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int members;

    @Option(names = "--seconds", description = "Time of all measurements together (default: 40).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rounds",
            description = "Alternating rounds; each system runs for at most a second per round (default: 10).")
    private @Nullable Integer rounds;

    @Option(names = "--warm-up-rounds", description = "Warm-up rounds (default: 5).")
    private @Nullable Integer warmUpRounds;

    @Option(
            names = "--window",
            defaultValue = "256",
            description = "Commands in flight of the pipelined load (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(names = "--chunks", description = "Size of the fleet (default: 1000).")
    private @Nullable Integer chunks;

    @Option(
            names = "--sync",
            defaultValue = "process",
            description = "Durability level of both systems: process or batch (default: ${DEFAULT-VALUE}).")
    private String sync = "process";

    @Option(
            names = "--no-journal",
            description = "Disable the journal that each member writes in addition to the replicated log.")
    private boolean noJournal;

    @Option(
            names = "--idle",
            defaultValue = "backoff",
            description =
                    "Idle strategy of all threads: backoff, yield, spin, none, sleep (default: ${DEFAULT-VALUE}).")
    private String idle = "backoff";

    @Option(names = "--kills", description = "Leaders of each cluster to kill (default: 3).")
    private @Nullable Integer kills;

    @Option(
            names = "--snapshots",
            description =
                    "Snapshots that a cluster of 10,000 chunks x 64 extent managers makes under load (default: 5).")
    private @Nullable Integer snapshots;

    @Option(
            names = "--member-option",
            description = "Additional JVM option for the members, such as a profiler agent. Repeatable.")
    private List<String> memberOptions = new ArrayList<>();

    @Option(
            names = "--directory",
            description = "Directory for logs and journals, which are deleted afterwards (default: a temporary one).")
    private @Nullable Path directory;

    @Override
    ClusterReport measure(final PrintStream progress) {
        return ClusterBenchmark.run(options(), progress);
    }

    private ClusterOptions options() {
        return new ClusterOptions(
                members,
                or(seconds, QUICK_SECONDS, SECONDS),
                or(rounds, QUICK_ROUNDS, ROUNDS),
                or(warmUpRounds, 0, WARM_UP_ROUNDS),
                window,
                or(chunks, QUICK_CHUNKS, CHUNKS),
                syncLevel(),
                !noJournal,
                IdleStrategyKind.of(idle),
                or(kills, 0, KILLS),
                or(snapshots, 0, SNAPSHOTS),
                quick ? QUICK_CHUNKS : SNAPSHOT_CHUNKS,
                memberOptions,
                directory);
    }

    private SyncLevel syncLevel() {
        return switch (sync.toLowerCase(Locale.ROOT)) {
            case "process" -> SyncLevel.PROCESS;
            case "batch" -> SyncLevel.BATCH;
            default -> throw new IllegalArgumentException("--sync is 'process' or 'batch', not '" + sync + "'");
        };
    }

    private int or(final @Nullable Integer given, final int ifQuick, final int otherwise) {
        if (given != null) {
            return given;
        }
        return quick ? ifQuick : otherwise;
    }
}
