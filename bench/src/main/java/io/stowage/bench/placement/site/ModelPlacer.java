package io.stowage.bench.placement.site;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Places extents with a model of another system's rule. Rebuilds may fill a node completely. */
public final class ModelPlacer implements Placer {
    static final int NONE = -1;

    private static final int[] REFUSED = {};
    private static final int PERCENT = 100;

    private final Rule rule;
    private final boolean keepsHeadroom;
    private final int width;
    private final int[] capacities;
    private final boolean[] isExcluded;
    private final SplittableRandom random;
    private int[] used;
    private int[] usedBefore;
    private int lost = NONE;

    /**
     * Creates a placer for an empty cluster.
     *
     * @param keepsHeadroom whether a node stops accepting new data when it is 95 % full.
     */
    public ModelPlacer(final Rule rule, final Site site, final boolean keepsHeadroom) {
        this.rule = rule;
        this.keepsHeadroom = keepsHeadroom;
        width = site.width();
        capacities = site.capacities().stream().mapToInt(Integer::intValue).toArray();
        isExcluded = new boolean[capacities.length];
        used = new int[capacities.length];
        usedBefore = used;
        random = new SplittableRandom(site.capacities().hashCode());
    }

    @Override
    public int[] place() {
        if (keepsHeadroom
                && rule.isStoppedByOne()
                && IntStream.range(0, capacities.length).anyMatch(this::isFull)) {
            return REFUSED;
        }
        final int[] extent = new int[width];
        int count = 0;
        int node = rule.choose(this, random);
        while (node != NONE) {
            isExcluded[node] = true;
            extent[count++] = node;
            node = count < width ? rule.choose(this, random) : NONE;
        }
        final int[] placed = count == width ? extent : REFUSED;
        for (final int each : placed) {
            used[each]++;
        }
        Arrays.fill(isExcluded, false);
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
            isExcluded[each] = true;
        }
        final int node = rule.choose(this, random);
        Arrays.fill(isExcluded, false);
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

    /** Returns whether a node is not lost, is not full, and has no segment of the extent being placed. */
    boolean accepts(final int node) {
        return !isExcluded[node] && node != lost && !isFull(node);
    }

    private boolean isFull(final int node) {
        final int percent = keepsHeadroom && lost == NONE ? Rule.FULL_PERCENT : PERCENT;
        return used[node] >= capacities[node] * percent / PERCENT;
    }

    /** Returns the used fraction of a node. */
    double load(final int node) {
        return (double) used[node] / capacities[node];
    }

    int nodes() {
        return capacities.length;
    }

    /** Returns a node's capacity in segments, or 0 if it is lost. */
    int weight(final int node) {
        return node == lost ? 0 : capacities[node];
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
