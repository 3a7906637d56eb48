package io.stowage.planner;

import java.util.List;
import java.util.stream.IntStream;

/** Counts the sets of nodes or disks that can fail together. Counts are doubles, because they exceed 64 bits. */
final class FailureSets {
    private FailureSets() {}

    /** Returns the binomial coefficient. */
    static double choose(final long population, final int size) {
        double count = 1;
        for (int i = 0; i < size; i++) {
            count = count * Math.max(0, population - i) / (i + 1);
        }
        return count;
    }

    /**
     * Counts the sets of {@code size} disks that have at most one disk of each node, and {@code perRack} of each rack.
     *
     * @param racks for each rack, the number of disks in each of its nodes.
     */
    static double apart(final List<List<Long>> racks, final int size, final int perRack) {
        // Element i is the number of sets of i disks.
        double[] all = {1};
        for (final List<Long> rack : racks) {
            double[] inRack = {1};
            for (final long disks : rack) {
                inRack = multiply(inRack, new double[] {1, (double) disks}, perRack);
            }
            all = multiply(all, inRack, size);
        }
        return all[size];
    }

    /** Returns the most segments in one rack if an extent is spread as evenly as the racks' nodes allow. */
    static int segmentsPerRack(final List<List<Long>> racks, final int width) {
        return IntStream.range(1, width)
                .filter(most -> racks.stream()
                                .mapToInt(rack -> Math.min(rack.size(), most))
                                .sum()
                        >= width)
                .findFirst()
                .orElse(width);
    }

    private static double[] multiply(final double[] left, final double[] right, final int degree) {
        final double[] product = new double[degree + 1];
        for (int i = 0; i < left.length; i++) {
            for (int j = 0; j < right.length && i + j <= degree; j++) {
                product[i + j] += left[i] * right[j];
            }
        }
        return product;
    }
}
