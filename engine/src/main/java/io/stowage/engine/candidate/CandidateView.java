package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;

/**
 * Numbers the <i>views</i>: the sets of candidate chunks from which placement draws. A view contains the chunks that
 * have space for a whole extent under one <i>limit set</i> (a space class, for new data or for data that restores
 * redundancy). Each limit set has a second view of only those chunks that would stay below the high-water mark. A
 * view's number is the sum of:
 *
 * <pre>
 *  1  if it is limited to chunks below the high-water mark
 *  2  if the data restores redundancy
 *  4  if the data is thin
 *  8  if the tier is PERFORMANCE
 *  8  more if the data is prioritized on PERFORMANCE; on CAPACITY the priority changes no limit
 * </pre>
 *
 * A mask has one bit per view. A view's number divided by two is the number of its limit set.
 */
public final class CandidateView {
    /** The number of views: the sets of candidate chunks from which placement draws. */
    static final int COUNT = 24;

    /** The number of limit sets: the distinct combinations of space limits that can apply to a segment. */
    static final int LIMIT_SETS = COUNT / 2;

    /** The bit mask of the candidate sets (views) that also include chunks above the high-water mark. */
    static final int AMPLE_BITS = 0x555555;

    private static final int BELOW_HIGH_WATER = 1;
    private static final int PROTECTS = 2;
    private static final int THIN = 4;
    private static final int PERFORMANCE_FIRST = 8;
    private static final int PRIORITIZED = 8;

    private CandidateView() {}

    /**
     * Returns the index, below {@link #LIMIT_SETS}, of the space limits that apply to a segment. {@code protects} is
     * true if it restores redundancy.
     */
    public static int limitSet(final int spaceClass, final boolean protects) {
        return view(spaceClass, protects, false) >> 1;
    }

    /**
     * Returns the index, below {@link #COUNT}, of the set of candidate chunks for a kind of segment. {@code protects}
     * is true if the segment restores redundancy.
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

    /**
     * Returns the space class (tier, provision and priority) to which a set of space limits applies. The priority is
     * NORMAL where it does not affect the limits.
     */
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

    /** Returns the index of a tier's first set of space limits. */
    static int firstLimitSet(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0 : PERFORMANCE_FIRST >> 1;
    }

    /** Returns how many distinct sets of space limits a tier has. */
    static int limitSets(final int tier) {
        return tier == SpaceClass.CAPACITY ? 4 : 8;
    }

    /** Returns the index of a tier's first candidate set (view), which is also the tier's lowest bit in a mask. */
    static int first(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0 : PERFORMANCE_FIRST;
    }

    /** Returns a mask with one bit set for each candidate set (view) of a tier. */
    static int maskOf(final int tier) {
        return tier == SpaceClass.CAPACITY ? 0x00_00FF : 0xFF_FF00;
    }
}
