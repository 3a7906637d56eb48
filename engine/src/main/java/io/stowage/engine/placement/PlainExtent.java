package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.table.RowTable;

/**
 * The placement fast path, for requests with no excluded, existing or preferred locations. Each segment gets a chunk
 * below the high-water mark in its own zone or, if the pool has only one zone, in its own rack, and so on. It makes the
 * same random draws as the {@link Spread} steps without their bookkeeping, and leaves all other cases to them.
 */
final class PlainExtent {
    /** Extents of up to this many segments are sampled without {@link Region}, whose short loops cost more than their bodies. */
    private static final int FEW_SEGMENTS = 3;

    private static final long LOW_HALF = 0xFFFF_FFFFL;

    private final ClusterTable cluster;
    private final TopologyOrder order;
    private final Region region;
    private final Load load;
    private final CandidateViews views;
    private long openedAt;
    private int level;
    private int view;
    private int maxWeight;
    private int low;
    private long span;

    // The excluded ranges. An edge is a range's start if the positions of the other range are not counted.
    private int edge;
    private int length;
    private int earlierEdge;
    private int earlierLength;

    PlainExtent(final ClusterTable cluster, final CandidateIndex index, final Load load) {
        this.cluster = cluster;
        this.load = load;
        order = index.order();
        views = index.views();
        region = new Region(cluster, index);
    }

    /** Starts a request. */
    void begin() {
        openedAt = -1;
    }

    /** Computes what holds for all extents of a request, as long as no chunk leaves the candidate set. */
    private void open(final PlacementRequest request) {
        final int pool = request.pool();
        view = CandidateView.view(request.limitedClass(), request.protects(), true);
        level = TopologyOrder.ZONE;
        while (level > TopologyOrder.BRICK && order.domains(pool, level) == 1) {
            level--;
        }
        region.reset(pool, order.poolStart(pool), order.poolEnd(pool));
        region.open(view);
        low = order.poolStart(pool);
        maxWeight = views.maxWeight(view, pool);
        openedAt = views.changes();
    }

    /**
     * Chooses all segments and stores them in {@code target} from index {@code start}. If it cannot, it returns false
     * and leaves the random generator unchanged.
     */
    boolean choose(final PlacementRequest request, final PlacedSegments target, final int start) {
        final int pool = request.pool();
        if (openedAt != views.changes()) {
            open(request);
        }
        if (order.domains(pool, level) < request.segments()) {
            return false;
        }
        final long drawn = cluster.random();
        final int end = start + request.segments();
        if (request.segments() <= FEW_SEGMENTS && region.isWorthTrying()) {
            span = (long) order.poolEnd(pool) - low;
            length = earlierLength = 0;
            for (int segment = start, position; (position = drawLessLoaded()) != RowTable.NONE; ) {
                target.set(segment, order.chunk(position), position);
                if (++segment == end) {
                    return true;
                }
                exclude(order.start(position, level), order.end(position, level));
            }
            cluster.restoreRandomState(drawn);
        }
        region.reset(pool, order.poolStart(pool), order.poolEnd(pool));
        for (int segment = start; segment < end; segment++) {
            if (segment > start) {
                final int before = target.position(segment - 1);
                region.excludeDisjoint(order.start(before, level), order.end(before, level));
            }
            region.prepareDraws();
            final int position = region.drawLessLoaded(load);
            if (position == RowTable.NONE) {
                cluster.restoreRandomState(drawn);
                return false;
            }
            target.set(segment, order.chunk(position), position);
        }
        return true;
    }

    /** Excludes one of at most two disjoint ranges, which must leave some positions. */
    private void exclude(final int start, final int end) {
        final int isBefore = (start - edge) >> 31;
        earlierEdge = edge - ((end - start) & isBefore);
        earlierLength = length;
        edge = start - (length & ~isBefore);
        length = end - start;
        span -= length;
    }

    /** Draws like {@link Region#drawLessLoaded}, but returns {@link RowTable#NONE} where that may search by weight. */
    private int drawLessLoaded() {
        long first = 0;
        for (int missedGroups = 0; missedGroups < Region.GROUPS; ) {
            final long state = cluster.drawMany(2);
            final long hits = tryPair(ClusterTable.random(state, 0), tryPair(ClusterTable.random(state, 1), 0));
            final long both = first == 0 ? hits : (hits << Integer.SIZE) | first;
            if (both > LOW_HALF) {
                return load.lessLoaded((int) both - 1, (int) (both >>> Integer.SIZE) - 1);
            }
            first = both;
            missedGroups += hits == 0 ? 1 : 0;
        }
        return RowTable.NONE;
    }

    private long tryPair(final long random, final long laterHits) {
        return tryOne(random >>> Integer.SIZE, tryOne(random & LOW_HALF, laterHits));
    }

    /** If the try is accepted, shifts its position + 1 into the low half. Tries run last to first, so the first two remain. */
    private long tryOne(final long random, final long laterHits) {
        final long product = random * span;
        final int from = low + (int) (product >>> Integer.SIZE);
        final int at = from + (length & ~((from - edge) >> 31)) + (earlierLength & ~((from - earlierEdge) >> 31));
        final long isHit = -views.hit(view, at, product & LOW_HALF, maxWeight);
        return (laterHits << (isHit & Integer.SIZE)) | ((at + 1) & isHit);
    }
}
