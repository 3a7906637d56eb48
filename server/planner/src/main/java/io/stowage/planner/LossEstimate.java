package io.stowage.planner;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * What is lost if random nodes, or random disks, fail permanently at the same time.
 *
 * <p>An extent of w segments is lost by C(w, f) of the C(n, f) sets of f failures, wherever it is. The expected loss
 * therefore does not depend on placement. The probability is highest if extents are scattered evenly over all sets,
 * which is assumed. Unequal sizes, zones and locality concentrate them on fewer sets, and so lower it.
 *
 * @param population the number of nodes or disks with data, among which the failures occur.
 * @param probability the probability that any extent is lost.
 * @param probabilityIfSpreadOverRacks the same if each extent is spread evenly over the racks, which placement only prefers.
 * @param expectedBytes the mean loss of user data over all sets, including those that lose nothing.
 */
record LossEstimate(
        int failures, long population, double probability, double probabilityIfSpreadOverRacks, double expectedBytes) {
    /** With fewer segments on each node or disk, load balancing makes extents overlap less than independent draws do. */
    private static final int INDEPENDENT_SEGMENTS = 100;

    /** Estimates the loss by disk failures, given the disks in each node of each rack. For node failures, give each node one disk. */
    static LossEstimate of(final StoredExtents extents, final List<List<Long>> racks) {
        final int failures = extents.failures();
        final long population =
                racks.stream().flatMap(List::stream).mapToLong(Long::longValue).sum();
        final double all = FailureSets.choose(population, failures);
        final double perExtent = FailureSets.choose(extents.width(), failures);
        final boolean isIndependent = extents.count() * extents.width() >= INDEPENDENT_SEGMENTS * population;
        final IntToDoubleFunction probability = perRack -> {
            final double possible = FailureSets.apart(racks, failures, perRack);
            final double share = Math.min(1, perExtent / possible);
            final double covered = isIndependent
                    ? -Math.expm1(extents.count() * Math.log1p(-share))
                    : Math.min(1, extents.count() * share);
            return Math.min(1, covered * possible / all);
        };
        return new LossEstimate(
                failures,
                population,
                probability.applyAsDouble(failures),
                probability.applyAsDouble(FailureSets.segmentsPerRack(racks, extents.width())),
                extents.netBytes() * perExtent / all);
    }

    /**
     * Combines the pools' estimates for failures anywhere among {@code population} nodes or disks. A pool loses data only
     * if all failures are in it. The sum overestimates the probability where pools share nodes.
     */
    static LossEstimate combine(final List<LossEstimate> pools, final long population) {
        final int failures =
                pools.stream().mapToInt(LossEstimate::failures).min().orElseThrow();
        double probability = 0;
        double ifSpread = 0;
        double bytes = 0;
        for (final LossEstimate pool : pools) {
            if (pool.failures == failures) {
                final double inPool =
                        FailureSets.choose(pool.population, failures) / FailureSets.choose(population, failures);
                probability += inPool * pool.probability;
                ifSpread += inPool * pool.probabilityIfSpreadOverRacks;
                bytes += inPool * pool.expectedBytes;
            }
        }
        return new LossEstimate(failures, population, Math.min(1, probability), Math.min(1, ifSpread), bytes);
    }

    String text(final String noun) {
        final boolean doRacksMatter = probabilityIfSpreadOverRacks < 0.9 * probability;
        return "If " + failures + " of " + Text.count(population, noun) + (failures == 1 ? " fails" : " fail together")
                + ": " + percent(probability) + " probability of data loss"
                + (doRacksMatter ? " (" + percent(probabilityIfSpreadOverRacks) + " if evenly spread over racks)" : "")
                + ", expected loss " + Text.bytes((long) Math.ceil(expectedBytes)) + '.';
    }

    /** Rounds up to two digits, after discarding floating-point noise. */
    private static String percent(final double probability) {
        return BigDecimal.valueOf(100 * probability)
                        .round(MathContext.DECIMAL32)
                        .round(new MathContext(2, RoundingMode.UP))
                        .stripTrailingZeros()
                        .toPlainString()
                + " %";
    }

    Map<String, @Nullable Object> json() {
        return Json.with("failures", failures)
                .with("population", population)
                .with("probability", probability)
                .with("probabilityIfSpreadOverRacks", probabilityIfSpreadOverRacks)
                .with("expectedLostBytes", (long) Math.ceil(expectedBytes));
    }
}
