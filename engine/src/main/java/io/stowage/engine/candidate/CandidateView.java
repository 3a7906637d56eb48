package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;

/**
 * Numbers the <i>views</i>: the groups of chunks from which placement draws. A view contains the chunks that have space
 * for a whole extent under one <i>limit set</i> (a space class, for new data or for data that protects redundancy).
 * Each limit set has a second view of only those chunks that would stay below the high-water mark.
 *
 * <pre>
 *  CAPACITY      0 to  7    4 thin   2 protects   1 below the high-water mark
 *  PERFORMANCE   8 to 23    8 prioritized, above 8; the rest as in CAPACITY, where the priority changes no limit
 * </pre>
 *
 * A mask has one bit per view. A view's number divided by two is the number of its limit set.
 */
public final class CandidateView {
    /** The number of views. */
    static final int COUNT = 24;

    /** The number of limit sets. */
    static final int LIMIT_SETS = COUNT / 2;

    /** The mask of the views that ignore the high-water mark. */
    static final int AMPLE_BITS = 0x555555;

    private static final int BELOW_HIGH_WATER = 1;
    private static final int PROTECTS = 2;
    private static final int THIN = 4;
    private static final int PERFORMANCE_FIRST = 8;
    private static final int PRIORITIZED = 8;

    private CandidateView() {}

    /** Returns the number of a limit set, from 0 to {@link #LIMIT_SETS} - 1. */
    public static int limitSet(final int spaceClass, final boolean protects) {
        return view(spaceClass, protects, false) >> 1;
    }

    /**
     * Returns the number of a view, from 0 to {@link #COUNT} - 1.
     *
     * @param belowHighWater whether to include only chunks that would stay below the high-water mark.
     */
    public static int view(final int spaceClass, final boolean protects, final boolean belowHighWater) {
        final int limits = (SpaceClass.isThin(spaceClass) ? THIN : 0)
                | (protects ? PROTECTS : 0)
                | (belowHighWater ? BELOW_HIGH_WATER : 0);
        return SpaceClass.tier(spaceClass) == SpaceClass.CAPACITY
                ? limits
                : PERFORMANCE_FIRST + ((SpaceClass.priority(spaceClass) * PRIORITIZED) | limits);
    }

    /** Returns the space class of a limit set. The priority is NORMAL where it does not affect the limits. */
    static int spaceClassOf(final int tier, final int limitSet) {
        final int limits = 2 * (limitSet - firstLimitSet(tier));
        return SpaceClass.of(tier, (limits & THIN) != 0 ? 1 : 0, (limits & PRIORITIZED) != 0 ? 1 : 0);
    }

    static boolean protects(final int limitSet) {
        return ((2 * limitSet) & PROTECTS) != 0;
    }

    static boolean isBelowHighWater(final int view) {
        return (view & BELOW_HIGH_WATER) != 0;
    }

    static int tier(final int view) {
        return view < PERFORMANCE_FIRST ? SpaceClass.CAPACITY : SpaceClass.PERFORMANCE;
    }

    /** Returns the first limit set of a tier. */
    static int firstLimitSet(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0 : PERFORMANCE_FIRST >> 1;
    }

    /** Returns the number of limit sets of a tier. */
    static int limitSets(final int tier) {
        return tier == SpaceClass.CAPACITY ? 4 : 8;
    }

    /** Returns the first view of a tier, which is also the tier's lowest bit in a mask. */
    static int first(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0 : PERFORMANCE_FIRST;
    }

    /** Returns the mask of all views of a tier. */
    static int maskOf(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0x00_00FF : 0xFF_FF00;
    }
}
