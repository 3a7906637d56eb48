package io.stowage.bench.rebalance;

import java.util.Set;

/** Defines a simulated balance or drain: the cluster, the copy speed and any complications. */
record BalanceScenario(String name, Shape shape, int extentManagers, Pace pace, Set<Trait> traits) {
    /** Variations on the basic scenario. */
    enum Trait {
        /** Full and incremental space reports arrive one planning period (a minute) late. */
        LATE,
        /** One chunk in fifty is repeatedly unresponsive for 20 to 40 s. */
        FLAPPING,
        /** Extents are thin, and store anything from nothing to their size. */
        THIN,
        /** Every tenth extent manager dies after its first report. */
        DEAD_MANAGERS,
        /** New extents are written: a thousandth of the data in each period. */
        WRITES,
        /** Extent managers report moves only in their full reports. */
        NO_DELTAS,
        /** Automatic rebalancing does not start, so only drains move data. */
        NO_BALANCE
    }

    /**
     * The speed of simulated copies.
     *
     * @param extentMs the typical time to copy a whole extent.
     * @param copySpread the maximum factor by which one copy is randomly faster or slower.
     * @param slowest the slowest chunk's copy time relative to the fastest's.
     * @param copies the maximum concurrent copies per extent manager.
     * @param change a factor applied to copy times from a random point in the run.
     */
    record Pace(long extentMs, double copySpread, double slowest, int copies, double change) {
        /** Copies so fast that the number of periods depends only on planning. */
        static final Pace QUICK = new Pace(100, 1.2, 1, Integer.MAX_VALUE, 1);
    }

    boolean has(final Trait trait) {
        return traits.contains(trait);
    }
}
