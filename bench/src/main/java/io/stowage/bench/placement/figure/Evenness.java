package io.stowage.bench.placement.figure;

import java.util.Arrays;

/**
 * Statistics of the chunks' utilisations, where 1 is full.
 *
 * @param mean the mean, not weighted by capacity.
 * @param overfull the number of chunks above 1.
 */
public record Evenness(double mean, double max, double min, double stddev, long overfull) {
    /** Computes the statistics of the chunks' used fractions. */
    public static Evenness of(final double[] utilisations) {
        final double mean = Arrays.stream(utilisations).average().orElse(0);
        double max = 0;
        double min = Double.MAX_VALUE;
        double squares = 0;
        long overfull = 0;
        for (final double each : utilisations) {
            max = Math.max(max, each);
            min = Math.min(min, each);
            squares += (each - mean) * (each - mean);
            overfull += each > 1 ? 1 : 0;
        }
        return new Evenness(mean, max, min, Math.sqrt(squares / utilisations.length), overfull);
    }

    /** Returns the highest utilisation divided by the mean; 1 is perfectly even. */
    public double maxOverMean() {
        return max / mean;
    }
}
