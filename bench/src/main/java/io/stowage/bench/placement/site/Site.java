package io.stowage.bench.placement.site;

import io.stowage.engine.candidate.FittingExtents;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A small cluster of unequal nodes, and the coding of its extents. Node i is in zone {@code i % zones}.
 *
 * @param capacities each node's capacity in segments.
 * @param data the number of replicas or data shards.
 * @param parity the number of parity shards, or 0 for replicas.
 */
public record Site(List<Integer> capacities, int zones, int data, int parity) {
    private static final int[][] KINDS = {{2, 0}, {3, 0}, {4, 2}};
    private static final int MIN_NODES = 4;
    private static final int MAX_NODES = 16;
    private static final int MAX_ZONES = 4;
    private static final int MIN_CAPACITY = 50;
    private static final int MAX_CAPACITY = 4 * MIN_CAPACITY;

    /** Makes an immutable copy of the capacities. */
    public Site {
        capacities = List.copyOf(capacities);
    }

    /**
     * Returns a small random cluster with at least one more node than an extent needs, so that a lost node can be
     * rebuilt.
     */
    public static Site random(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] kind = KINDS[random.nextInt(KINDS.length)];
        final int nodes = random.nextInt(Math.max(MIN_NODES, kind[0] + kind[1] + 1), MAX_NODES + 1);
        final int zones = random.nextInt(1, MAX_ZONES + 1);
        return new Site(
                IntStream.range(0, nodes)
                        .mapToObj(_ -> random.nextInt(MIN_CAPACITY, MAX_CAPACITY + 1))
                        .toList(),
                zones,
                kind[0],
                kind[1]);
    }

    /** Returns a one-zone cluster of equally large nodes, for extents with three replicas. */
    public static Site equal(final int nodes) {
        return new Site(Collections.nCopies(nodes, MAX_CAPACITY), 1, 3, 0);
    }

    /** Returns the number of segments per extent. */
    public int width() {
        return data + parity;
    }

    /** Returns the number of extents that fit with optimal placement. */
    public long fitting() {
        return FittingExtents.count(
                capacities.stream().mapToLong(Integer::longValue).toArray(), capacities.size(), width());
    }
}
