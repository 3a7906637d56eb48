package io.stowage.bench.placement.site;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Small models of how other systems choose a node for a segment. They ignore racks and zones, which gives them more
 * choices.
 *
 * <p>Their only rebuild headroom is the space above a full ratio. In Ceph, one full device stops all writes; the others
 * skip a full node.
 */
public enum Rule {
    /** Draws a node in proportion to capacity, and retries if it is full or has a sibling segment. */
    BY_WEIGHT("rule: by weight, as CRUSH", true) {
        @Override
        int choose(final ModelPlacer site, final SplittableRandom random) {
            final int all = IntStream.range(0, site.nodes()).map(site::weight).sum();
            for (int tries = 0; tries < MAX_TRIES; tries++) {
                int node = 0;
                for (int at = random.nextInt(all); at >= site.weight(node); node++) {
                    at -= site.weight(node);
                }
                if (site.accepts(node)) {
                    return node;
                }
            }
            return ModelPlacer.NONE;
        }
    },

    /** Picks a random node with free space. */
    BY_CHANCE("rule: by chance, as HDFS and Ozone", false) {
        @Override
        int choose(final ModelPlacer site, final SplittableRandom random) {
            final int[] able =
                    IntStream.range(0, site.nodes()).filter(site::accepts).toArray();
            return able.length == 0 ? ModelPlacer.NONE : able[random.nextInt(able.length)];
        }
    },

    /** Picks the emptier of two random nodes with free space. */
    LESS_FULL("rule: less full of two, as Ozone by capacity", false) {
        @Override
        int choose(final ModelPlacer site, final SplittableRandom random) {
            final int first = BY_CHANCE.choose(site, random);
            final int second = BY_CHANCE.choose(site, random);
            return first == ModelPlacer.NONE || site.load(first) <= site.load(second) ? first : second;
        }
    };

    /** The utilisation at which a node stops accepting new data when headroom is on. This is Ceph's default. */
    static final int FULL_PERCENT = 95;

    /** The draws per segment before CRUSH gives up: its tunable {@code choose_total_tries}. */
    private static final int MAX_TRIES = 50;

    private final String title;
    private final boolean isStoppedByOne;

    Rule(final String title, final boolean isStoppedByOne) {
        this.title = title;
        this.isStoppedByOne = isStoppedByOne;
    }

    /** Returns a node for the next segment, or {@link ModelPlacer#NONE}. */
    abstract int choose(ModelPlacer site, SplittableRandom random);

    /** Returns the display name. */
    public String title() {
        return title;
    }

    /** Returns whether all new placements stop when one node reaches the full ratio. */
    boolean isStoppedByOne() {
        return isStoppedByOne;
    }

    /** Returns a report label for how this rule keeps space free for rebuilds, such as "each stops when 95 % full". */
    public String headroom() {
        return (isStoppedByOne ? "all stop once one is " : "each stops when ") + FULL_PERCENT + " % full";
    }
}
