package io.stowage.bench.curve;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one system at one rate.
 *
 * @param samples the number of measured requests.
 * @param saturated whether the system could not hold the rate. It then has no latencies and no stalls.
 * @param latencyMs the percentiles that the samples support.
 */
public record CurvePoint(
        String system,
        int rate,
        int samples,
        boolean saturated,
        double repliesPerSecond,
        Map<Percentile, Double> latencyMs,
        Cost cost,
        List<Stall> stalls) {
    public static final String STOWAGE = "stowage";
    public static final String ETCD = "etcd";
    public static final String ECHO = "echo";
    public static final String IDLE = "idle";

    /**
     * What was used during the period, including background work. A figure that was not measured is null.
     *
     * @param membersCpuUs the CPU time of all members, for each request.
     * @param leaderGarbageBytes the leader's heap allocation for each request.
     * @param followerGarbageBytes the same for one follower.
     * @param clientCpuUs the CPU time of the benchmark's own process, for each request.
     * @param clientGcMs the total time of that process's garbage collections.
     */
    public record Cost(
            @Nullable Double membersCpuUs,
            @Nullable Double leaderGarbageBytes,
            @Nullable Double followerGarbageBytes,
            double clientCpuUs,
            long clientGcMs) {}

    /**
     * The slowest request of a stall.
     *
     * @param second when it was due, in seconds since the measured period began.
     * @param time the same in UTC, for comparison with logs.
     * @param sentLateMs the part of its latency that passed before the client took it.
     */
    public record Stall(double second, String time, double latencyMs, double sentLateMs) {}
}
