package io.stowage.bench.latency;

import io.stowage.bench.cluster.ClusterOptions;
import io.stowage.bench.cluster.MemberTimeouts;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.Bounds;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Options of the latency benchmark.
 *
 * @param rate         allocations per second of each keeper.
 * @param eventSeconds minimum time of the warm-up and of each event.
 * @param isQuick      whether the members get timeouts that suit a busy machine, instead of their defaults.
 * @param directory    for the members' files; null: a temporary one.
 */
public record LatencyOptions(
        int rate,
        int chunks,
        int eventSeconds,
        boolean isQuick,
        @Nullable Path directory) {
    private static final int MIN_RATE = 10;
    private static final int MAX_RATE = 20_000;
    private static final int MAX_EVENT_SECONDS = 60;
    private static final MemberTimeouts LONG_TIMEOUTS =
            new MemberTimeouts(TimeUnit.SECONDS.toNanos(5), TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(60));

    /** Checks the options. */
    public LatencyOptions {
        Bounds.require("rate", rate, MIN_RATE, MAX_RATE);
        Bounds.require("event-seconds", eventSeconds, 1, MAX_EVENT_SECONDS);
        new FleetShape(chunks).limits();
    }

    MemberTimeouts times() {
        return isQuick ? LONG_TIMEOUTS : MemberTimeouts.DEFAULT;
    }

    /**
     * Returns options for three members that force each write to disk, with enough heap for the metrics of every chunk.
     */
    ClusterOptions cluster() {
        return new ClusterOptions(3, List.of("-Xmx1g"));
    }
}
