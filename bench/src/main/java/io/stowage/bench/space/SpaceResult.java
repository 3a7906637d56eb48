package io.stowage.bench.space;

/**
 * The result of one operation at one fleet size.
 *
 * @param touch the chunks that the operation accesses.
 * @param cpuNs the median CPU time per operation.
 * @param bestCpuNs the CPU time in the fastest iteration.
 * @param bytesPerOp the median heap allocation.
 * @param operations the smallest number of operations in any iteration.
 */
public record SpaceResult(
        String operation,
        Touch touch,
        int chunks,
        double cpuNs,
        double bestCpuNs,
        double bytesPerOp,
        long operations) {}
