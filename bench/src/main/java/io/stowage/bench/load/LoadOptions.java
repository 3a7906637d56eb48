package io.stowage.bench.load;

import io.stowage.bench.harness.Bounds;
import io.stowage.server.config.IdleStrategyKind;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Options of the load benchmark.
 *
 * @param seconds the total measurement time without warm-up, divided evenly among systems and workloads.
 * @param rate the commands per second of the open-loop workload.
 * @param window the commands in flight in the pipelined workload.
 * @param garbageCommands the number of commands over which heap allocation is measured; 0 skips this.
 * @param idle the idle strategy of server, echo and client, except while allocation is measured.
 * @param directory the parent of the run's directory, or null for the system's temporary directory.
 * @param histograms the directory for latency histograms, or null for none.
 */
public record LoadOptions(
        int seconds,
        int chunks,
        int rate,
        int window,
        long garbageCommands,
        IdleStrategyKind idle,
        @Nullable Path directory,
        @Nullable Path histograms) {
    private static final int MIN_ROUNDS = 5;
    private static final long SLICES_PER_ROUND = 6;
    private static final int MAX_WINDOW = 4_096;

    /** Checks the options. */
    public LoadOptions {
        Bounds.require("seconds", seconds, 1, 3_600);
        Bounds.require("rate", rate, 1, 10_000_000);
        Bounds.require("window", window, 1, MAX_WINDOW);
        if (garbageCommands < 0) {
            throw new IllegalArgumentException("garbage-commands must not be negative: " + garbageCommands);
        }
    }

    /** Returns the number of rounds, at least five. In each, the server and the echo run every workload once. */
    public int rounds() {
        return (int) Math.max(MIN_ROUNDS, seconds / SLICES_PER_ROUND);
    }

    /** Returns how long each system runs each workload in one round. */
    public long sliceNs() {
        return TimeUnit.SECONDS.toNanos(seconds) / (rounds() * SLICES_PER_ROUND);
    }
}
