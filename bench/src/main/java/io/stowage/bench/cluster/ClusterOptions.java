package io.stowage.bench.cluster;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.Bounds;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.SyncLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Options of the cluster benchmark.
 *
 * @param members the members per cluster, 3 or 5.
 * @param seconds the total measurement time without warm-up, divided evenly among both systems and both workloads.
 * @param rounds the number of measured rounds; a turn may last at most {@link #MAX_TURN_SECONDS}.
 * @param window the commands in flight in the pipelined workload.
 * @param sync the durability level; {@code BATCH} syncs each log write in both systems.
 * @param journal whether Stowage's members write journals in addition to the replicated log.
 * @param idle the idle strategy of all threads.
 * @param kills the number of leaders to kill in each system.
 * @param snapshots the number of snapshots that Stowage takes under load.
 * @param snapshotChunks the fleet size for the snapshot measurement.
 * @param memberOptions additional JVM options for the members.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
 */
public record ClusterOptions(
        int members,
        int seconds,
        int rounds,
        int warmUpRounds,
        int window,
        int chunks,
        SyncLevel sync,
        boolean journal,
        IdleStrategyKind idle,
        int kills,
        int snapshots,
        int snapshotChunks,
        List<String> memberOptions,
        @Nullable Path directory) {
    /**
     * The longest time for which one cluster is measured while the other is suspended. It is well within the members'
     * timeouts.
     */
    public static final int MAX_TURN_SECONDS = 1;

    private static final long TURNS_PER_ROUND = 4;
    private static final int MAX_SECONDS = 3_600;
    private static final int MAX_WINDOW = 4_096;
    private static final int MAX_KILLS = 1_000;
    private static final int EXTENT_MANAGERS = 64;

    /** Checks the options. */
    public ClusterOptions {
        memberOptions = List.copyOf(memberOptions);
        if (members != 3 && members != 5) {
            throw new IllegalArgumentException("a cluster has 3 or 5 members, not " + members);
        }
        Bounds.require("seconds", seconds, 1, MAX_SECONDS);
        Bounds.require("rounds", rounds, 1, MAX_SECONDS);
        Bounds.require("warm-up-rounds", warmUpRounds, 0, MAX_SECONDS);
        Bounds.require("window", window, 1, MAX_WINDOW);
        Bounds.require("kills", kills, 0, MAX_KILLS);
        Bounds.require("snapshots", snapshots, 0, MAX_KILLS);
        new FleetShape(chunks).limits();
        new FleetShape(snapshotChunks).limits();
        if (seconds > rounds * TURNS_PER_ROUND * MAX_TURN_SECONDS) {
            throw new IllegalArgumentException("a turn lasts " + MAX_TURN_SECONDS + " s at most: " + seconds
                    + " seconds need " + (seconds + TURNS_PER_ROUND - 1) / TURNS_PER_ROUND + " rounds, not " + rounds);
        }
    }

    /** Returns options for members that force each write to disk, for benchmarks that generate their own load. */
    public static ClusterOptions durable(final int members, final int chunks, final List<String> jvmOptions) {
        final IdleStrategyKind idle = IdleStrategyKind.BACKOFF;
        return new ClusterOptions(
                members, 1, 1, 0, 1, chunks, SyncLevel.BATCH, true, idle, 0, 0, chunks, jvmOptions, null);
    }

    /** Returns how long each system runs each workload in one round. */
    public long turnNs() {
        return TimeUnit.SECONDS.toNanos(seconds) / (rounds * TURNS_PER_ROUND);
    }

    /** Returns the number of extent managers that report on every chunk in the snapshot measurement. */
    public int extentManagers() {
        return EXTENT_MANAGERS;
    }
}
