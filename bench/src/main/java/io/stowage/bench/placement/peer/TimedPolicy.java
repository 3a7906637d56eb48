package io.stowage.bench.placement.peer;

import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Timing;

/** A policy whose decisions can be timed, in a process of its own. */
public interface TimedPolicy {
    /** Returns the policy's name in reports. */
    String name();

    /**
     * Times the policy's decisions.
     *
     * @param fullPercent the percentage of chunks that are full.
     * @throws io.stowage.bench.harness.BenchException if the measurement fails.
     */
    Timing time(ClusterFiles files, int fullPercent, int decisions, int batches);
}
