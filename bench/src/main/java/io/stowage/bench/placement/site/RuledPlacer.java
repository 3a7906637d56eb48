package io.stowage.bench.placement.site;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Places extents with a model of another system's rule. Rebuilds may fill a node completely. */
public final class RuledPlacer implements Placer {
    static final int NONE = -1;

    private static final int[] REFUSED = {};
    private static final int PERCENT = 100;

    private final Rule rule;
    private final boolean keepsRoom;
    private final int width;
    private final int[] rooms;
    private final boolean[] isBarred;
    private final SplittableRandom random;
    private int[] used;
    private int[] usedBefore;
    private int lost = NONE;

    /**
     * Starts on an empty site.
     *
     * @param keepsRoom whether new data stops at the full ratio.
     */
    public RuledPlacer(final Rule rule, final Site site, final boolean keepsRoom) {
        this.rule = rule;
        this.keepsRoom = keepsRoom;
        width = site.width();
        rooms = site.rooms().stream().mapToInt(Integer::intValue).toArray();
        isBarred = new boolean[rooms.length];
        used = new int[rooms.length];
        usedBefore = used;
        random = new SplittableRandom(site.rooms().hashCode());
    }

    @Override
    public int[] place() {
        if (keepsRoom
                && rule.isStoppedByOne()
                && IntStream.range(0, rooms.length).anyMatch(this::isFull)) {
            return REFUSED;
        }
        final int[] extent = new int[width];
        int count = 0;
        int node = rule.choose(this, random);
        while (node != NONE) {
            isBarred[node] = true;
            extent[count++] = node;
            node = count < width ? rule.choose(this, random) : NONE;
        }
        final int[] placed = count == width ? extent : REFUSED;
        for (final int each : placed) {
            used[each]++;
        }
        Arrays.fill(isBarred, false);
        return placed;
    }

    @Override
    public void lose(final int node) {
        lost = node;
        usedBefore = used.clone();
    }

    @Override
    public boolean rebuild(final int[] extent) {
        for (final int each : extent) {
            isBarred[each] = true;
        }
        final int node = rule.choose(this, random);
        Arrays.fill(isBarred, false);
        if (node != NONE) {
            used[node]++;
        }
        return node != NONE;
    }

    @Override
    public void regain() {
        lost = NONE;
        used = usedBefore;
    }

    /** Returns whether a node can accept a segment of the current extent. */
    boolean takes(final int node) {
        return !isBarred[node] && node != lost && !isFull(node);
    }

    private boolean isFull(final int node) {
        final int percent = keepsRoom && lost == NONE ? Rule.FULL_PERCENT : PERCENT;
        return used[node] >= rooms[node] * percent / PERCENT;
    }

    /** Returns the used fraction of a node. */
    double load(final int node) {
        return (double) used[node] / rooms[node];
    }

    int nodes() {
        return rooms.length;
    }

    /** Returns a node's capacity in segments, or 0 if it is lost. */
    int weight(final int node) {
        return node == lost ? 0 : rooms[node];
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
