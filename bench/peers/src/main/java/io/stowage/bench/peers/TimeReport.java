package io.stowage.bench.peers;

import java.util.List;

/**
 * The timing results of one policy.
 *
 * @param version the version of the policy's library.
 * @param considersCapacity whether the policy weighs free space.
 * @param promisedRacks the number of racks over which the policy aims to spread three replicas.
 * @param fullPercent the percentage of chunks that are full.
 * @param seed the benchmark's random seed; the policies themselves cannot be seeded.
 * @param feasible whether at least three chunks have free space.
 * @param warmUpDecisions decisions that were checked but not timed.
 * @param faultyDecisions warm-up decisions that chose a full chunk, or one chunk twice.
 * @param decisionsPerBatch the batch size, which is reduced for a slow policy.
 * @param failures timed decisions that returned fewer than three chunks.
 * @param nsPerDecision the median elapsed time over the batches.
 * @param minNsPerDecision the time in the fastest batch.
 * @param cpuNsPerDecision the median CPU time, which distinguishes a slow policy from a busy machine.
 * @param bytesPerDecision heap bytes allocated.
 * @param batches the nanoseconds per decision of each batch.
 */
record TimeReport(
        String peer,
        String version,
        boolean considersCapacity,
        int promisedRacks,
        int chunks,
        int fullPercent,
        long seed,
        boolean feasible,
        int warmUpDecisions,
        int faultyDecisions,
        int decisionsPerBatch,
        int decisions,
        int failures,
        double nsPerDecision,
        double minNsPerDecision,
        double cpuNsPerDecision,
        double bytesPerDecision,
        List<Double> batches) {}
