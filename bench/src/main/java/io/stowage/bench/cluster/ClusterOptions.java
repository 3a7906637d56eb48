package io.stowage.bench.cluster;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.Bounds;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.journal.SyncLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How the clusters are loaded.
 *
 * @param members       of each cluster, 3 or 5.
 * @param seconds       of measurement in all, shared evenly by both systems and both kinds of load; warm-up comes on top.
 * @param rounds        in which the systems take turns; a turn is at most {@link #MAX_TURN_SECONDS}.
 * @param warmUpRounds  that are not measured.
 * @param window        commands in flight of the pipelined load.
 * @param chunks        of the fleet.
 * @param sync          what an acknowledged command survives: {@code BATCH} forces each write of the log in both systems.
 * @param journal       whether members of Stowage write their own journals beside the cluster's log.
 * @param idle          what all threads do when there is nothing to do.
 * @param kills         of leaders of each system.
 * @param snapshots     that a cluster of Stowage makes under load.
 * @param snapshotChunks chunks of that cluster.
 * @param memberOptions further options of the members' JVMs.
 * @param directory     that gets the members' folders; null: a temporary one. Deleted in the end in both cases.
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
    /** Longest turn: members that stand still for as long as others have theirs must not be taken for dead. */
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

    /** Time of one turn, nanoseconds. */
    public long turnNs() {
        return TimeUnit.SECONDS.toNanos(seconds) / (rounds * TURNS_PER_ROUND);
    }

    /** Extent managers with rows on every chunk of the cluster that makes snapshots. */
    public int extentManagers() {
        return EXTENT_MANAGERS;
    }
}
