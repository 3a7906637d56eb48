package io.stowage.bench.load;

import io.stowage.bench.harness.Bounds;
import io.stowage.server.IdleStrategyKind;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How the server is loaded.
 *
 * @param seconds   of measurement in all, shared evenly by server and echo and by the kinds of load; warm-up comes on top.
 * @param chunks    of the fleet.
 * @param rate      commands a second of the open loop.
 * @param window    commands in flight of the pipelined load.
 * @param garbageCommands commands over which the garbage of the server's thread is counted; 0: it is not.
 * @param idle      what server, echo and client do when there is nothing to do; while garbage is counted they yield.
 * @param directory that gets the journal; null: a temporary one. Deleted in the end in both cases.
 * @param histograms folder for the latencies as files; null: none.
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

    /**
     * Rounds: in each, server and echo take turns, once for each kind of load.
     *
     * @return at least five.
     */
    public int rounds() {
        return (int) Math.max(MIN_ROUNDS, seconds / SLICES_PER_ROUND);
    }

    /** Time of one turn, nanoseconds. */
    public long sliceNs() {
        return TimeUnit.SECONDS.toNanos(seconds) / (rounds() * SLICES_PER_ROUND);
    }
}
