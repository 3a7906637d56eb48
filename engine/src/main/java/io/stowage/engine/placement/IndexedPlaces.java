package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Determines whether an extent's remaining segments have places now, if each failure domain may hold only some of its
 * segments. A place is a host that can take one. Unlike {@link DomainPlaces}, it searches the candidate index, and so
 * skips full and unavailable chunks without visiting them.
 */
final class IndexedPlaces {
    private final ConfigTable config;
    private final SpaceLimits limits;
    private final CandidateViews views;
    private final TopologyOrder order;
    private final Spread spread;
    private PlacementRequest request = new PlacementRequest();
    private boolean needsLocation;

    IndexedPlaces(final Tables tables, final CandidateIndex index, final Spread spread) {
        config = tables.config;
        limits = tables.limits;
        views = index.views();
        order = index.order();
        this.spread = spread;
    }

    /** Returns whether all remaining segments fit, with at most {@code limit} segments in a domain of the level. */
    boolean suffice(
            final PlacementRequest newRequest,
            final int level,
            final DomainCounts counts,
            final int limit,
            final boolean onlyLocated) {
        request = newRequest;
        needsLocation = onlyLocated;
        final int poolEnd = order.poolEnd(request.pool());
        int missing = request.width() - spread.count();
        int at = nextWithSpace(order.poolStart(request.pool()), poolEnd);
        while (at != RowTable.NONE) {
            final int end = order.end(at, level);
            missing -= places(at, end, Math.min(missing, limit - counts.at(at)));
            at = missing == 0 ? RowTable.NONE : nextWithSpace(end, poolEnd);
        }
        return missing == 0;
    }

    /** Counts up to {@code wanted} places in a range whose first chunk has space. */
    private int places(final int first, final int end, final int wanted) {
        int found = 0;
        for (int at = first; at != RowTable.NONE && found < wanted; ) {
            if (needsLocation && order.isUnlocated(at)) {
                at = nextWithSpace(endOfUnlocated(at), end);
                continue;
            }
            final int chunk = order.chunk(at);
            final boolean isPlace = spread.isSeparate(chunk) && !request.isExcluded(chunk);
            found += isPlace ? 1 : 0;
            final int next = isPlace && RebuildHeadroom.nodesApart(config) ? order.end(at, TopologyOrder.NODE) : at + 1;
            at = found == wanted ? RowTable.NONE : nextWithSpace(next, end);
        }
        return found;
    }

    private int endOfUnlocated(final int position) {
        for (int range = 0; range < order.unlocatedRanges(); range++) {
            if (position < order.unlocatedEnd(range)) {
                return order.unlocatedEnd(range);
            }
        }
        return position + 1;
    }

    /** Returns the first position in a range whose chunk is eligible and has space, or {@link RowTable#NONE}. */
    private int nextWithSpace(final int from, final int to) {
        int ample = nextAmple(from, to);
        if (request.segmentBytes() > config.value(Setting.EXTENT_BYTES)) {
            while (ample != RowTable.NONE && !fits(order.chunk(ample))) {
                ample = nextAmple(ample + 1, to);
            }
            return ample;
        }
        final int tight = nextTight(from, ample == RowTable.NONE ? to : ample);
        return tight == RowTable.NONE ? ample : tight;
    }

    private boolean fits(final int chunk) {
        return limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects());
    }

    /** Returns the first position in a range whose chunk has space for a whole extent, or {@link RowTable#NONE}. */
    private int nextAmple(final int from, final int to) {
        if (from >= to) {
            return RowTable.NONE;
        }
        final int view = CandidateView.view(request.limitedClass(), request.protects(), false);
        if (views.contains(view, from)) {
            return from;
        }
        final long before = views.weightBefore(view, from);
        return before < views.weightBefore(view, to) ? views.find(view, before) : RowTable.NONE;
    }

    /** Returns the first position in a range whose chunk has space for the segment but not for a whole extent. */
    private int nextTight(final int from, final int to) {
        if (!hasTight(from, to)) {
            return RowTable.NONE;
        }
        int low = from;
        for (int high = to; high - low > 1; ) {
            final int middle = (low + high) >>> 1;
            if (hasTight(low, middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return low;
    }

    private boolean hasTight(final int from, final int to) {
        final int limitSet = CandidateView.limitSet(request.limitedClass(), request.protects());
        final int emptiest = from < to ? views.nearlyFull().positionOfMax(limitSet, from, to) : RowTable.NONE;
        return emptiest != RowTable.NONE && views.nearlyFull().value(limitSet, emptiest) >= request.segmentBytes();
    }
}
