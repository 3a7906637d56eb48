package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.candidate.FreeSpaceIndex;
import io.stowage.engine.candidate.MaxTree;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.RowTable;

/**
 * The set of topology positions from which a segment is drawn: one range minus some excluded ranges. The excluded
 * ranges are kept sorted and disjoint; overlapping ones are merged.
 *
 * <pre>
 *   low        out[0]            out[1]                 high
 *    |---------[======)---------[=====)------------------|
 * </pre>
 *
 * A drawn cumulative weight that reaches an excluded range is shifted by that range's weight. The remaining weight is
 * computed lazily, usually only when rejection sampling misses. Prefix weights are cached, because the extents of a
 * request need the same ones.
 */
final class Region {
    private static final int MAX_INTERVALS = PlacementRequest.MAX_EXCLUDED
            + 4 * Limits.MAX_PLACED
            + 1
            + TopologyOrder.MAX_UNLOCATED_RANGES
            + RegionChoice.MAX_DRAWS
            + 2 * CriticalDomains.MAX_DOMAINS
            + CriticalDomains.MAX_HOSTS;
    private static final int CACHE_SIZE = 512;
    private static final int NO_VIEW = -1;
    private static final int VIEW_BITS = 5;

    /** Rejection-sampling tries per batch. Their cache misses overlap. */
    private static final int TRIES = 4;

    /** Batches of tries before falling back to a search by weight. */
    static final int GROUPS = 2;

    /**
     * Rejection sampling is used only if at least one in this many tries would hit. Otherwise a search by weight is
     * cheaper.
     */
    private static final int SPARSE = 4;

    private static final long LOW_HALF = 0xFFFF_FFFFL;

    private final ClusterTable cluster;
    private final CandidateViews views;
    /** The excluded ranges, each with its start in the high 32 bits and its end in the low 32 bits. */
    private final long[] out = new long[MAX_INTERVALS];

    private final long[] before = new long[MAX_INTERVALS];
    private final long[] weights = new long[MAX_INTERVALS];
    private int pool;
    private int low;
    private int high;
    private int count;
    private int view = NO_VIEW;
    private long openedAt;
    private long lowWeight;
    private long wholeWeight;
    private long weight;
    private boolean isWeighed;
    private long span;
    private long outSpan;
    private int maxWeight;
    /** Whether rejection sampling would hit often enough, ignoring the excluded ranges. */
    private boolean isWorthTrying;

    private boolean isDense;
    private final int[] tries = new int[TRIES];
    /** One bit for each accepted try that has not been returned yet. */
    private int hits;

    private final long[] cachedKeys = new long[CACHE_SIZE];
    private final long[] cachedWeights = new long[CACHE_SIZE];

    Region(final ClusterTable cluster, final CandidateIndex index) {
        this.cluster = cluster;
        views = index.views();
    }

    private static int start(final long interval) {
        return (int) (interval >>> Integer.SIZE);
    }

    private static int end(final long interval) {
        return (int) interval;
    }

    /** Resets the region to a position range of a pool, with nothing excluded. */
    void reset(final int poolRow, final int from, final int to) {
        pool = poolRow;
        if (low != from || high != to) {
            view = NO_VIEW;
        }
        low = from;
        high = to;
        count = 0;
        outSpan = 0;
        isWeighed = false;
    }

    /** Makes this region a copy of another. */
    void copy(final Region other) {
        pool = other.pool;
        low = other.low;
        high = other.high;
        count = other.count;
        outSpan = other.outSpan;
        isWeighed = false;
        view = other.view;
        openedAt = other.openedAt;
        lowWeight = other.lowWeight;
        wholeWeight = other.wholeWeight;
        maxWeight = other.maxWeight;
        isWorthTrying = other.isWorthTrying;
        System.arraycopy(other.out, 0, out, 0, count);
    }

    /** Excludes a position range. Does nothing if it is empty, outside the region or already excluded. */
    void exclude(final int from, final int to) {
        int start = Math.max(from, low);
        int end = Math.min(to, high);
        if (start >= end) {
            return;
        }
        boolean holdsOthers = false;
        for (int i = 0; i < count; i++) {
            if (holds(start(out[i]), end(out[i]), start, end)) {
                return;
            }
            if ((start(out[i]) - end & start - end(out[i])) < 0) {
                // Merge overlapping ranges.
                start = Math.min(start, start(out[i]));
                end = Math.max(end, end(out[i]));
                holdsOthers = true;
            }
        }
        if (holdsOthers) {
            removeWithin(start, end);
        }
        excludeDisjoint(start, end);
    }

    /** Excludes the chunks on nodes that could be in another zone or rack. */
    void excludeUnlocated(final TopologyOrder order) {
        for (int range = 0; range < order.unlocatedRanges(); range++) {
            exclude(order.unlocatedStart(range), order.unlocatedEnd(range));
        }
    }

    /** Excludes a range that must lie within the region and overlap no excluded range. */
    void excludeDisjoint(final int start, final int end) {
        insert((long) start << Integer.SIZE | end);
        outSpan += end - start;
        isWeighed = false;
    }

    /** Returns whether the first range contains the second. A single comparison avoids an unpredictable branch. */
    private static boolean holds(final int start, final int end, final int otherStart, final int otherEnd) {
        return (otherStart - start | end - otherEnd) >= 0;
    }

    private void removeWithin(final int start, final int end) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (holds(start, end, start(out[i]), end(out[i]))) {
                outSpan -= end(out[i]) - start(out[i]);
            } else {
                out[kept++] = out[i];
            }
        }
        count = kept;
    }

    /** Inserts a range into the sorted list, using min and max instead of unpredictable branches. */
    private void insert(final long interval) {
        long moved = interval;
        for (int i = 0; i < count; i++) {
            final long there = out[i];
            out[i] = Math.min(there, moved);
            moved = Math.max(there, moved);
        }
        out[count++] = moved;
    }

    /**
     * Selects the candidate set to draw from and computes the sampling weight of the whole range, which copies of this
     * region inherit. Exclusions are weighed later, and only if needed.
     */
    void open(final int inView) {
        if (view != inView || openedAt != views.changes()) {
            view = inView;
            openedAt = views.changes();
            lowWeight = weightBefore(low);
            wholeWeight = weightBefore(high) - lowWeight;
            isWeighed = false;
        }
        maxWeight = views.maxWeight(view, pool);
        isWorthTrying = wholeWeight * SPARSE >= ((long) high - low) * maxWeight;
    }

    /** Returns whether draws from the open candidate set start with rejection sampling. */
    boolean isWorthTrying() {
        return isWorthTrying;
    }

    /** Prepares for random draws. Call it after changing the candidate set or the exclusions. */
    void prepareDraws() {
        span = (long) high - low - outSpan;
        isDense = isWorthTrying && span > 0;
        hits = 0;
    }

    /** Returns the total sampling weight of the non-excluded chunks in the candidate set passed to {@link #open}. */
    long weigh() {
        if (!isWeighed) {
            weight = wholeWeight;
            for (int i = 0; i < count; i++) {
                before[i] = weightBefore(start(out[i]));
                weights[i] = weightBefore(end(out[i])) - before[i];
                weight -= weights[i];
            }
            isWeighed = true;
        }
        return weight;
    }

    /**
     * Draws a candidate chunk at random in proportion to its weight, and returns its position, or {@link RowTable#NONE}
     * if the region has none. It uses rejection sampling if candidates are dense, and a search by cumulative weight
     * otherwise or after several misses. Both have the same distribution, so mixing them adds no bias. Only misses
     * cause unpredictable branches.
     */
    int draw() {
        return draw(0, cluster.random());
    }

    private int draw(final int triedGroups, final long drawn) {
        for (int group = triedGroups; isDense && hits == 0 && group < GROUPS; group++) {
            tryGroup();
        }
        if (hits == 0) {
            return search(drawn);
        }
        final int position = tries[Integer.numberOfTrailingZeros(hits)];
        hits &= hits - 1;
        return position;
    }

    /**
     * Draws two chunks at random, weighted by capacity, and returns the position of the less loaded one, or
     * {@link RowTable#NONE} if the region has no candidate.
     */
    int drawLessLoaded(final Load load) {
        final long drawn = cluster.random();
        if (isDense) {
            tryGroup();
            final int others = hits & (hits - 1);
            if (others != 0) {
                final int one = tries[Integer.numberOfTrailingZeros(hits)];
                final int other = tries[Integer.numberOfTrailingZeros(others)];
                return load.lessLoaded(one, other);
            }
        }
        final int first = draw(1, drawn);
        return first == RowTable.NONE ? RowTable.NONE : load.lessLoaded(first, draw());
    }

    /**
     * Picks four random positions in the region, accepts each with a probability proportional to its weight, and stores
     * the outcome in {@code tries} and {@code hits}. Batching lets their cache misses overlap.
     */
    private void tryGroup() {
        final long drawn = cluster.drawMany(TRIES / 2);
        final long drawn01 = ClusterTable.random(drawn, 0);
        final long drawn23 = ClusterTable.random(drawn, 1);
        // The high half of each product selects the position; the low half is still random.
        final long product0 = (drawn01 >>> Integer.SIZE) * span;
        final long product1 = (drawn01 & LOW_HALF) * span;
        final long product2 = (drawn23 >>> Integer.SIZE) * span;
        final long product3 = (drawn23 & LOW_HALF) * span;
        final int from0 = low + (int) (product0 >>> Integer.SIZE);
        final int from1 = low + (int) (product1 >>> Integer.SIZE);
        final int from2 = low + (int) (product2 >>> Integer.SIZE);
        final int from3 = low + (int) (product3 >>> Integer.SIZE);
        int at0 = from0;
        int at1 = from1;
        int at2 = from2;
        int at3 = from3;
        int skipped = 0;
        for (int i = 0; i < count; i++) {
            // Compare with the unshifted position, so that iterations do not depend on each other's result.
            final int edge = start(out[i]) - skipped;
            final int length = end(out[i]) - start(out[i]);
            skipped += length;
            at0 += length & ~((from0 - edge) >> 31);
            at1 += length & ~((from1 - edge) >> 31);
            at2 += length & ~((from2 - edge) >> 31);
            at3 += length & ~((from3 - edge) >> 31);
        }
        tries[0] = at0;
        tries[1] = at1;
        tries[2] = at2;
        tries[3] = at3;
        hits = views.hit(view, at0, product0 & LOW_HALF, maxWeight)
                | (views.hit(view, at1, product1 & LOW_HALF, maxWeight) << 1)
                | (views.hit(view, at2, product2 & LOW_HALF, maxWeight) << 2)
                | (views.hit(view, at3, product3 & LOW_HALF, maxWeight) << 3);
    }

    /**
     * Draws a chunk's position by searching for a random cumulative weight. If the region has no candidate, returns
     * {@code NONE} and rewinds the random generator to {@code drawnBefore}, because a traced replay tries empty regions
     * that normal placement skips.
     */
    private int search(final long drawnBefore) {
        if (weigh() == 0) {
            cluster.restoreRandomState(drawnBefore);
            return RowTable.NONE;
        }
        long at = lowWeight + Math.unsignedMultiplyHigh(cluster.draw(), weight);
        for (int i = 0; i < count; i++) {
            final long isBefore = (at - before[i]) >> 63;
            at += weights[i] & ~isBefore;
        }
        return views.find(view, at);
    }

    boolean contains(final int position) {
        if (position < low || position >= high) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            if (position >= start(out[i]) && position < end(out[i])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the region's first position with the largest value in tree number {@code plane} of {@code values}, or
     * {@link RowTable#NONE} if all are zero.
     */
    int positionOfMax(final MaxTree values, final int plane) {
        int best = RowTable.NONE;
        int from = low;
        for (int i = 0; i <= count; i++) {
            final int found = values.positionOfMax(plane, from, i < count ? start(out[i]) : high);
            if (found != RowTable.NONE
                    && (best == RowTable.NONE || values.value(plane, found) > values.value(plane, best))) {
                best = found;
            }
            from = i < count ? end(out[i]) : high;
        }
        return best;
    }

    /**
     * Returns how many chunks in the region's excluded ranges could take a segment of size {@code bytes} under the
     * space limits of the candidate set {@code view}, which must be open in {@code values}.
     */
    int countExcluded(final FreeSpaceIndex values, final int view, final long bytes) {
        int found = 0;
        for (int i = 0; i < count; i++) {
            found += values.count(view, start(out[i]), end(out[i]), bytes);
        }
        return found;
    }

    /**
     * Returns whether any chunk of the region is in a state that allows new segments and offers the tier of the
     * candidate set {@code view}, regardless of free space.
     */
    boolean takesSegments(final int view) {
        int from = low;
        for (int i = 0; i <= count; i++) {
            if (views.takesSegments(view, from, i < count ? start(out[i]) : high)) {
                return true;
            }
            from = i < count ? end(out[i]) : high;
        }
        return false;
    }

    /** Returns the region's first position, or {@link RowTable#NONE} if it is empty. */
    int first() {
        return next(low - 1);
    }

    /** Returns the region's next position after the given one, or {@link RowTable#NONE}. */
    int next(final int position) {
        int next = position + 1;
        for (int i = 0; i < count; i++) {
            if (next >= start(out[i]) && next < end(out[i])) {
                next = end(out[i]);
            }
        }
        return next < high ? next : RowTable.NONE;
    }

    private long weightBefore(final int position) {
        final long key = (views.changes() << Integer.SIZE) | (position << VIEW_BITS) | view;
        final int slot = (position * 31 + view) & (CACHE_SIZE - 1);
        if (cachedKeys[slot] != key) {
            cachedKeys[slot] = key;
            cachedWeights[slot] = views.weightBefore(view, position);
        }
        return cachedWeights[slot];
    }
}
