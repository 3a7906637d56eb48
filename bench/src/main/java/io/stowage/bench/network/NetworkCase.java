package io.stowage.bench.network;

import java.util.SplittableRandom;

/** The simulated network faults. Nodes are numbered from 0, and each ten consecutive nodes form a rack. */
enum NetworkCase {
    QUIET("one probe in 200 fails") {
        @Override
        boolean isAffected(final int from, final int to, final World world) {
            return false;
        }
    },
    STARVED("a quarter of all nodes starved of CPU at a time") {
        @Override
        boolean isAffected(final int from, final int to, final World world) {
            return world.isStarved(from) && world.chance(0.9);
        }
    },
    CUT("the network is cut 30:70") {
        @Override
        boolean isAffected(final int from, final int to, final World world) {
            return (from < 0.3 * world.nodes()) != (to < 0.3 * world.nodes());
        }
    },
    UPLINK("a rack's uplink loses 80 %") {
        @Override
        boolean isAffected(final int from, final int to, final World world) {
            return (from / World.RACK == 1) != (to / World.RACK == 1) && world.chance(0.8);
        }
    },
    SICK("one node in 250 loses 70 %") {
        @Override
        boolean isAffected(final int from, final int to, final World world) {
            return (isDegraded(from) || isDegraded(to)) && world.chance(0.7);
        }
    };

    private static final int DEGRADED_ONE_IN = 250;

    private final String description;

    NetworkCase(final String description) {
        this.description = description;
    }

    /**
     * The state of the simulated network in one probe period.
     *
     * @param starvedNow the seed that selects the nodes currently starved of CPU.
     */
    record World(int nodes, SplittableRandom random, long starvedNow) {
        static final int RACK = 10;
        private static final double STARVED = 0.25;
        private static final double NOISE = 0.005;

        boolean chance(final double share) {
            return random.nextDouble() < share;
        }

        /** Returns whether a node is starved of CPU. The set of starved nodes changes every few periods. */
        private boolean isStarved(final int node) {
            return new SplittableRandom(starvedNow * 1_000_003 + node).nextDouble() < STARVED;
        }
    }

    abstract boolean isAffected(int from, int to, World world);

    /**
     * Decides at random whether a probe from node {@code from} to node {@code to} fails, through background loss or
     * this fault.
     */
    final boolean fails(final int from, final int to, final World world) {
        return world.chance(World.NOISE) || isAffected(from, to, world);
    }

    final boolean isDegraded(final int node) {
        return this == SICK && node % DEGRADED_ONE_IN == 3;
    }

    final String description() {
        return description;
    }
}
