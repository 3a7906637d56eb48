package io.stowage.bench.rebalance;

import java.util.Set;

/** What a run is about. */
record BalanceScenario(String name, Shape shape, int extentManagers, Pace pace, Set<Trait> traits) {
    /** What makes a run harder or other than the plain one. */
    enum Trait {
        /** Reports and deltas arrive one period late. */
        LATE,
        /** One chunk in fifty is silent for 20 to 40 s, again and again. */
        FLAPPING,
        /** Extents are thin, and store anything from nothing to their size. */
        THIN,
        /** Every tenth extent manager dies after its first report. */
        DEAD_MANAGERS,
        /** New extents are written: a thousandth of the data in each period. */
        WRITES,
        /** Extent managers tell of moves only by their full reports. */
        NO_DELTAS,
        /** Balance does not start. */
        NO_BALANCE
    }

    /**
     * How fast segments are copied.
     *
     * @param extentMs   that a whole extent takes, as a rule.
     * @param copySpread each copy takes up to so many times more or less.
     * @param slowest    the slowest chunk takes so many times as long as the fastest.
     * @param copies     that an extent manager runs at once, at most.
     * @param change     from some point of the run on, copies take so many times as long.
     */
    record Pace(long extentMs, double copySpread, double slowest, int copies, double change) {
        /** So quick that periods count planning, not copying. */
        static final Pace QUICK = new Pace(100, 1.2, 1, Integer.MAX_VALUE, 1);
    }

    boolean has(final Trait trait) {
        return traits.contains(trait);
    }
}
