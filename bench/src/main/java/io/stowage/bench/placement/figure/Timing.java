package io.stowage.bench.placement.figure;

import io.stowage.bench.output.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decision times of one policy, with the same fields as the peers' JSON.
 *
 * @param peer the policy's name.
 * @param version the version of its library, or null if unknown.
 * @param considersCapacity whether the policy weighs free space.
 * @param fullPercent the percentage of chunks that are full.
 * @param nsPerDecision the median elapsed time over the batches.
 * @param minNsPerDecision the time in the fastest batch.
 * @param cpuNsPerDecision the median CPU time.
 * @param bytesPerDecision heap bytes allocated; negative if not measurable.
 * @param batches the nanoseconds per decision of each batch.
 */
public record Timing(
        String peer,
        @Nullable String version,
        boolean considersCapacity,
        int chunks,
        int fullPercent,
        long decisions,
        long failures,
        double nsPerDecision,
        double minNsPerDecision,
        double cpuNsPerDecision,
        double bytesPerDecision,
        List<Double> batches) {
    /**
     * The value of {@code bytesPerDecision} for a policy that does not run in a JVM, and so has no measurable heap
     * allocation.
     */
    public static final double NOT_MEASURED = -1;

    /** Makes an immutable copy of the batch times. */
    public Timing {
        batches = List.copyOf(batches);
    }

    /**
     * Combines one or more rounds of the same policy and cluster. Counts are summed, and other figures are medians or
     * minimums.
     */
    public static Timing of(final List<Timing> turns) {
        final Timing first = turns.getFirst();
        final List<Double> batches =
                turns.stream().flatMap(turn -> turn.batches.stream()).toList();
        return new Timing(
                first.peer,
                first.version,
                first.considersCapacity,
                first.chunks,
                first.fullPercent,
                turns.stream().mapToLong(Timing::decisions).sum(),
                turns.stream().mapToLong(Timing::failures).sum(),
                Numbers.median(batches, Double::doubleValue),
                turns.stream().mapToDouble(Timing::minNsPerDecision).min().orElseThrow(),
                Numbers.median(turns, Timing::cpuNsPerDecision),
                Numbers.median(turns, Timing::bytesPerDecision),
                batches);
    }

    /** Returns whether most decisions failed, in which case the time measures refusals and is not comparable. */
    public boolean isFailing() {
        return failures * 2 > decisions;
    }
}
