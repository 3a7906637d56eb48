package io.stowage.bench.cluster;

import io.stowage.bench.harness.Bounds;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of the failover benchmark.
 *
 * @param kills           of leaders of each system.
 * @param handOvers       planned changes of Stowage's leader.
 * @param soakSeconds     duration of the soak test; 0: none.
 * @param busyThreads     that compete for the processors during the soak test.
 * @param snapshotSeconds between the snapshots of the soak test.
 * @param chunks          of the fleet in the soak test.
 * @param directory       for the members' files; null: a temporary one.
 */
public record FailoverOptions(
        int members,
        int kills,
        int handOvers,
        int soakSeconds,
        int busyThreads,
        int snapshotSeconds,
        int chunks,
        List<String> memberOptions,
        @Nullable Path directory) {
    private static final int MAX_ROUNDS = 1_000;
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_BUSY_THREADS = 256;

    /** Checks the options. */
    public FailoverOptions {
        memberOptions = List.copyOf(memberOptions);
        Bounds.require("kills", kills, 0, MAX_ROUNDS);
        Bounds.require("hand-overs", handOvers, 0, MAX_ROUNDS);
        Bounds.require("soak-seconds", soakSeconds, 0, MAX_SECONDS);
        Bounds.require("busy-threads", busyThreads, 0, MAX_BUSY_THREADS);
        Bounds.require("snapshot-seconds", snapshotSeconds, 1, MAX_SECONDS);
        if (kills + handOvers + soakSeconds == 0) {
            throw new IllegalArgumentException("nothing to measure: set --kills, --hand-overs or --soak-seconds");
        }
    }

    /** Members that force each write to disk, as etcd does. */
    ClusterOptions cluster() {
        return ClusterOptions.durable(members, chunks, memberOptions);
    }
}
