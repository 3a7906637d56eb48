package io.stowage.bench.recover;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The extents that need a rebuild after a scenario's chunks are lost.
 *
 * @param extents the degraded extents, least redundant first.
 */
record Loss(Scenario scenario, List<Extent> extents) {
    /** An extent that has lost at least one segment. Only one segment is rebuilt. */
    static final class Extent {
        private final int[] survivors;

        private Extent(final int[] survivors) {
            this.survivors = survivors;
        }

        /** Returns the chunks of the surviving segments. The caller must not modify the array. */
        int[] survivors() {
            return survivors;
        }

        /** Returns how many more segments the extent can lose without data loss. */
        int redundancyLeft(final Scenario scenario) {
            return survivors.length - scenario.read();
        }
    }

    static Loss of(final Scenario scenario, final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<int[]> sets = scenario.scatter() == 0 ? List.of() : copysets(scenario, random);
        final List<Extent> extents = new ArrayList<>();
        final long count = (long) scenario.chunks() * scenario.segmentsPerChunk() / scenario.width();
        for (long i = 0; i < count; i++) {
            final int[] chunks = sets.isEmpty() ? apart(scenario, random) : sets.get(random.nextInt(sets.size()));
            final int[] survivors = java.util.Arrays.stream(chunks)
                    .filter(chunk -> !scenario.isLost(chunk))
                    .toArray();
            if (survivors.length < chunks.length && survivors.length >= scenario.read()) {
                extents.add(new Extent(survivors));
            }
        }
        extents.sort(Comparator.comparingInt(extent -> extent.survivors.length));
        return new Loss(scenario, extents);
    }

    /** Picks random chunks in distinct racks for one extent. */
    private static int[] apart(final Scenario scenario, final SplittableRandom random) {
        final int[] chunks = new int[scenario.width()];
        int chosen = 0;
        while (chosen < chunks.length) {
            chunks[chosen] = random.nextInt(scenario.chunks());
            chosen += isApart(scenario, chunks, chosen) ? 1 : 0;
        }
        return chunks;
    }

    private static boolean isApart(final Scenario scenario, final int[] chunks, final int chosen) {
        for (int i = 0; i < chosen; i++) {
            if (scenario.rack(chunks[i]) == scenario.rack(chunks[chosen])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Builds a limited number of chunk sets for extents, so that each chunk shares extents with few others (Cidon et
     * al., "Copysets", 2013).
     */
    private static List<int[]> copysets(final Scenario scenario, final SplittableRandom random) {
        final List<int[]> sets = new ArrayList<>();
        final List<Integer> order = new ArrayList<>();
        for (int chunk = 0; chunk < scenario.chunks(); chunk++) {
            order.add(chunk);
        }
        for (int permutation = 0; permutation < scenario.scatter() / (scenario.width() - 1); permutation++) {
            Collections.shuffle(order, new java.util.Random(random.nextLong()));
            for (int at = 0; at + scenario.width() <= order.size(); at += scenario.width()) {
                final int[] set = order.subList(at, at + scenario.width()).stream()
                        .mapToInt(Integer::intValue)
                        .toArray();
                boolean apart = true;
                for (int i = 1; i < set.length; i++) {
                    apart &= isApart(scenario, set, i);
                }
                if (apart) {
                    sets.add(set);
                }
            }
        }
        return sets;
    }

    /** Counts the extents that have no redundancy left. */
    long atRisk() {
        return extents.stream()
                .filter(extent -> extent.redundancyLeft(scenario) == 0)
                .count();
    }
}
