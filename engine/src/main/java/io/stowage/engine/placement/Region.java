package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.candidate.MaxTree;
import io.stowage.engine.candidate.RoomIndex;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.table.RowTable;

/**
 * An interval of the order of all chunks without some intervals of it: what a segment may be drawn from. The intervals are
 * kept sorted and apart; those that overlap are merged.
 *
 * <pre>
 *   low        out[0]            out[1]                 high
 *    |---------[======)---------[=====)------------------|     a weight w falls behind out[i] if it is not below the
 *                                                              weight before it: then it moves on by what out[i] weighs
 * </pre>
 *
 * What is left is weighed where somebody asks, which is where tries miss. Weights before a position are remembered, for the extents of a
 * request ask for the same ones.
 */
final class Region {
    private static final int MAX_INTERVALS =
            PlacementRequest.MAX_EXCLUDED + 3 * Limits.MAX_PLACED + 1 + RegionChoice.UNSURE_DRAWS;
    private static final int REMEMBERED = 512;
    private static final int NO_VIEW = -1;
    private static final int VIEW_BITS = 5;

    /** Tries at a time, which wait for memory together. */
    private static final int TRIES = 4;

    /** Times that so many tries are made before a position is searched. */
    private static final int GROUPS = 2;

    /** One try in so many must hit, or the search by weight is cheaper. */
    private static final int SPARSE = 4;

    private static final long LOW_HALF = 0xFFFF_FFFFL;

    private final ClusterTable cluster;
    private final CandidateViews views;
    /** Start in the high half, end in the low one. */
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
    /** Whether tries would mostly hit if nothing were taken out. */
    private boolean isWorthTrying;

    private boolean isDense;
    private final int[] tries = new int[TRIES];
    /** A bit for each try that hit and was not handed out. */
    private int hits;

    private final long[] rememberedKeys = new long[REMEMBERED];
    private final long[] remembered = new long[REMEMBERED];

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

    /** All of an interval of a pool. */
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

    /** The same as another region. */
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

    /** Takes an interval out; nothing where it is empty, outside or out already. */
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
                // They overlap, and become one.
                start = Math.min(start, start(out[i]));
                end = Math.max(end, end(out[i]));
                holdsOthers = true;
            }
        }
        if (holdsOthers) {
            removeWithin(start, end);
        }
        excludeApart(start, end);
    }

    /** Takes out an interval that lies within the region, and touches nothing that is out. */
    void excludeApart(final int start, final int end) {
        insert((long) start << Integer.SIZE | end);
        outSpan += end - start;
        isWeighed = false;
    }

    /** Whether one interval holds another: one comparison, for which of two stands first is chance. */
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

    /** In its order, without a branch that chance decides: each place takes the smaller, and the larger moves on. */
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
     * Weighs the whole interval in a view, for this region and those that are made of it: what is left of them is weighed only
     * where tries miss.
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

    /** To be called before something is drawn of what is left. */
    void ready() {
        span = (long) high - low - outSpan;
        isDense = isWorthTrying && span > 0;
        hits = 0;
    }

    /** What is left of the region weighs, in the view that was opened last. */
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
     * Draws a position of the view that was opened last, by its weight, or {@link RowTable#NONE} where the region has nothing of it:
     * where most tries hit, by trying positions of the region, each of which is taken as often as its weight is of the largest;
     * else, and where several tries in a row miss, by searching for a weight. Both give the same odds, so that their mixture does.
     * What chance decides costs no branch, but for the tries that miss.
     */
    int draw() {
        return draw(0, cluster.drawn());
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
     * Draws two positions, as {@link #draw} would twice, and gives the one with less load. Mostly the first tries hit two: then nothing else
     * is looked at.
     */
    int drawLessLoaded(final Load load) {
        final long drawn = cluster.drawn();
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

    /** Tries a few positions at once, so that one waits for memory while the others do. */
    private void tryGroup() {
        final long drawn = cluster.drawMany(TRIES / 2);
        final long drawn01 = ClusterTable.drawn(drawn, 0);
        final long drawn23 = ClusterTable.drawn(drawn, 1);
        // The high half of each product is where the position lies, the low half is random still.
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
            // Compared with where the position began: so no interval waits for what the one before it did to it.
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

    /** Where there is nothing, tries do not count: an engine that explains looks at steps which one that serves leaves out. */
    private int search(final long drawnBefore) {
        if (weigh() == 0) {
            cluster.undraw(drawnBefore);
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

    /** The first position of the region with the most room, or {@link RowTable#NONE} where none has any. */
    int roomiest(final MaxTree rooms, final int plane) {
        int best = RowTable.NONE;
        int from = low;
        for (int i = 0; i <= count; i++) {
            final int found = rooms.positionOfMax(plane, from, i < count ? start(out[i]) : high);
            if (found != RowTable.NONE
                    && (best == RowTable.NONE || rooms.value(plane, found) > rooms.value(plane, best))) {
                best = found;
            }
            from = i < count ? end(out[i]) : high;
        }
        return best;
    }

    /** How many chunks that were taken out have room for a segment, in a view that is open. */
    int countOutside(final RoomIndex rooms, final int view, final long bytes) {
        int found = 0;
        for (int i = 0; i < count; i++) {
            found += rooms.count(view, start(out[i]), end(out[i]), bytes);
        }
        return found;
    }

    /** Whether any chunk of the region takes segments of the tier of a view, whatever its space. */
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

    /** First position of the region, or {@link RowTable#NONE}. */
    int first() {
        return next(low - 1);
    }

    /** Position of the region behind another, or {@link RowTable#NONE}. */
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
        final int slot = (position * 31 + view) & (REMEMBERED - 1);
        if (rememberedKeys[slot] != key) {
            rememberedKeys[slot] = key;
            remembered[slot] = views.weightBefore(view, position);
        }
        return remembered[slot];
    }
}
