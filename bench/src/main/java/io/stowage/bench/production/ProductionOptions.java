package io.stowage.bench.production;

import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.harness.Bounds;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run.
 *
 * @param warmUpSeconds the unmeasured time before each load, for both systems. An idle period gets half of it.
 * @param seconds the measured time of each load and idle period. Each pipeline depth gets half of it.
 * @param settings additional {@code key=value} settings of Stowage's members.
 * @param memberOptions additional JVM options of Stowage's members.
 * @param launcher the {@code stowage} command that runs the members, or null for this checkout's.
 * @param curve the rates and the time of the rows {@code CURVE} and {@code FLOOR}.
 */
public record ProductionOptions(
        Set<Part> rows,
        boolean withEtcd,
        int warmUpSeconds,
        int seconds,
        int rounds,
        List<String> settings,
        List<String> memberOptions,
        @Nullable String launcher,
        CurveOptions curve) {
    /** A group of rows that can be selected. The first start is measured with every group but the curve and its floor. */
    public enum Part {
        /** CPU and memory without load. */
        IDLE,
        /** Restarts after all members were killed. */
        RESTART,
        /** The throughput of 16 blocking clients. */
        CLIENTS,
        /** The throughput at the best pipeline depth. */
        PIPELINED,
        /** The latency of one blocking client. */
        LATENCY,
        /** The latency at fixed rates, and the members' CPU and garbage for each request. */
        CURVE,
        /** The same for an Aeron Cluster echo, and for a thread that only keeps the schedule. */
        FLOOR,
        /** The outage of each kind of client when the leader is frozen. */
        FREEZE,
        /** The pipelined throughput without encryption between the members. */
        ENCRYPTION,
        /** The first write after a restart, while the chunks reconnect. */
        RECONNECT,
        /** Idle CPU in the second minute after a start. */
        SETTLED,
        HANDOVER,
        KILL,
        /** The first write after all members were killed under load. */
        CRASH,
        /** The catch-up of a restarted follower under load. */
        FOLLOWER,
        /** The same with an empty data directory. */
        WIPED,
        LOADED_KILL,
        /** The share of time in snapshot pauses. */
        PAUSES,
        /** The same with 10,000 chunks. */
        LARGE
    }

    /** Checks the ranges. */
    public ProductionOptions {
        Bounds.require("--warm-up-seconds", warmUpSeconds, 0, 600);
        Bounds.require("--seconds", seconds, 1, 600);
        Bounds.require("--rounds", rounds, 1, 1_000);
    }

    /** Returns whether any row needs the cluster that all rows but the curve and its floor share. */
    boolean needsSharedCluster() {
        return !Set.of(Part.CURVE, Part.FLOOR).containsAll(rows);
    }
}
