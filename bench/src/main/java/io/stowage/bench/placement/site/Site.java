package io.stowage.bench.placement.site;

import io.stowage.engine.candidate.FittingExtents;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Some unequal nodes, and the kind of the extents that they are to hold. Node i stands in zone {@code i % zones}.
 *
 * @param rooms  segments that each node holds.
 * @param data   replicas, or k of EC(k,m).
 * @param parity 0, or m of EC(k,m).
 */
public record Site(List<Integer> rooms, int zones, int data, int parity) {
    private static final int[][] KINDS = {{2, 0}, {3, 0}, {4, 2}};
    private static final int MIN_NODES = 4;
    private static final int MAX_NODES = 16;
    private static final int MAX_ZONES = 4;
    private static final int SMALLEST_ROOM = 50;
    private static final int LARGEST_ROOM = 4 * SMALLEST_ROOM;

    /** Keeps what is given. */
    public Site {
        rooms = List.copyOf(rooms);
    }

    /** Any site with a node more than an extent needs, so that a lost one can be rebuilt. */
    public static Site random(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] kind = KINDS[random.nextInt(KINDS.length)];
        final int nodes = random.nextInt(Math.max(MIN_NODES, kind[0] + kind[1] + 1), MAX_NODES + 1);
        final int zones = random.nextInt(1, MAX_ZONES + 1);
        return new Site(
                IntStream.range(0, nodes)
                        .mapToObj(_ -> random.nextInt(SMALLEST_ROOM, LARGEST_ROOM + 1))
                        .toList(),
                zones,
                kind[0],
                kind[1]);
    }

    /** Equal nodes for three replicas. */
    public static Site equal(final int nodes) {
        return new Site(Collections.nCopies(nodes, LARGEST_ROOM), 1, 3, 0);
    }

    /** Segments of an extent, each on a node of its own. */
    public int width() {
        return data + parity;
    }

    /** Extents that fit, if every choice is right. */
    public long fitting() {
        return FittingExtents.count(rooms.stream().mapToLong(Integer::longValue).toArray(), rooms.size(), width());
    }
}
