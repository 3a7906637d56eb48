package io.stowage.bench.micro;

import org.jspecify.annotations.Nullable;

/**
 * The result of one benchmark at one fleet size.
 *
 * @param benchmark the class and method name.
 * @param chunks the fleet size, or null if the benchmark has none.
 * @param nsPerOp the mean elapsed time.
 * @param errorNs half of the 99.9 % confidence interval, or 0 with too few iterations.
 * @param bestNs the time per operation in the fastest iteration.
 * @param cpuShare CPU time divided by elapsed time; well below 1 means interference.
 * @param cpuNsPerOp the mean time excluding waits for a CPU.
 * @param bytesPerOp the median heap allocation.
 * @param operations the smallest number of operations in any iteration.
 * @param timesTheFloor the CPU time divided by that of the copy baseline; null if that does not apply.
 */
public record MicroResult(
        String benchmark,
        @Nullable Integer chunks,
        double nsPerOp,
        double errorNs,
        double bestNs,
        double cpuShare,
        double cpuNsPerOp,
        double bytesPerOp,
        long operations,
        @Nullable Double timesTheFloor) {
    /** The benchmark of the keeper, which returns new objects and so is exempt from the garbage limit. */
    static final String PREFETCH = "PrefetchBenchmark.allocate";

    /** The bytes per operation at which a benchmark counts as allocating. */
    public static final double GARBAGE_LIMIT_BYTES = 1;

    /**
     * The allocation allowed for JMH itself per iteration. On a busy machine with few operations, it would otherwise
     * look like garbage from the hot path.
     */
    public static final double HARNESS_BYTES = 64 << 10;

    /**
     * Returns whether this benchmark allocated at least one heap byte per operation, and at least
     * {@link #HARNESS_BYTES} per iteration. NaN counts as garbage.
     */
    public boolean makesGarbage() {
        return !benchmark.equals(PREFETCH)
                && !(bytesPerOp < GARBAGE_LIMIT_BYTES)
                && !(bytesPerOp * operations < HARNESS_BYTES);
    }
}
