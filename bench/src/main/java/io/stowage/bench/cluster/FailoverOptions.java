package io.stowage.bench.cluster;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.Bounds;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of the failover benchmark.
 *
 * @param kills the number of leaders to kill in each system.
 * @param handOvers the number of planned leader changes in Stowage.
 * @param soakSeconds the duration of the soak test; 0 skips it.
 * @param busyThreads the number of threads that compete for CPU during the soak test.
 * @param snapshotSeconds the snapshot interval in the soak test.
 * @param chunks the fleet size in the soak test.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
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
        new FleetShape(chunks).limits();
        if (kills + handOvers + soakSeconds == 0) {
            throw new IllegalArgumentException("nothing to measure: set --kills, --hand-overs or --soak-seconds");
        }
    }

    ClusterOptions cluster() {
        return new ClusterOptions(members, memberOptions);
    }
}
