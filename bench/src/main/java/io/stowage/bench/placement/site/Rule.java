package io.stowage.bench.placement.site;

import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * How other systems choose a node for a segment: the rules alone, written out small, and not the products. Racks and zones are left aside, which leaves a rule
 * more to choose from.
 *
 * <p>Room for a rebuild is what a full ratio leaves. In Ceph one full device stops all writes; elsewhere a full node is passed over.
 */
public enum Rule {
    /** In proportion to capacity, and again where the node is full or has a segment of the extent. */
    BY_WEIGHT("rule: by weight, as CRUSH", true) {
        @Override
        int choose(final RuledPlacer site, final SplittableRandom random) {
            final int all = IntStream.range(0, site.nodes()).map(site::weight).sum();
            for (int tries = 0; tries < MOST_TRIES; tries++) {
                int node = 0;
                for (int at = random.nextInt(all); at >= site.weight(node); node++) {
                    at -= site.weight(node);
                }
                if (site.takes(node)) {
                    return node;
                }
            }
            return RuledPlacer.NONE;
        }
    },

    /** Any node with room. */
    BY_CHANCE("rule: by chance, as HDFS and Ozone", false) {
        @Override
        int choose(final RuledPlacer site, final SplittableRandom random) {
            final int[] able =
                    IntStream.range(0, site.nodes()).filter(site::takes).toArray();
            return able.length == 0 ? RuledPlacer.NONE : able[random.nextInt(able.length)];
        }
    },

    /** The less full of two nodes with room. */
    LESS_FULL("rule: less full of two, as Ozone by capacity", false) {
        @Override
        int choose(final RuledPlacer site, final SplittableRandom random) {
            final int first = BY_CHANCE.choose(site, random);
            final int second = BY_CHANCE.choose(site, random);
            return first == RuledPlacer.NONE || site.load(first) <= site.load(second) ? first : second;
        }
    };

    /** Share of a node up to which it takes new data, where room is left for a rebuild; Ceph's default. */
    static final int FULL_PERCENT = 95;

    /** Draws for one segment until CRUSH gives up: its tunable choose_total_tries. */
    private static final int MOST_TRIES = 50;

    private final String title;
    private final boolean isStoppedByOne;

    Rule(final String title, final boolean isStoppedByOne) {
        this.title = title;
        this.isStoppedByOne = isStoppedByOne;
    }

    /** A node for one more segment, or {@link RuledPlacer#NONE}. */
    abstract int choose(RuledPlacer site, SplittableRandom random);

    /** For people. */
    public String title() {
        return title;
    }

    /** Whether nothing new is placed anywhere once one node has reached the full ratio. */
    boolean isStoppedByOne() {
        return isStoppedByOne;
    }

    /** How room for a rebuild is left. */
    public String roomKept() {
        return (isStoppedByOne ? "all stop once one is " : "each stops when ") + FULL_PERCENT + " % full";
    }
}
