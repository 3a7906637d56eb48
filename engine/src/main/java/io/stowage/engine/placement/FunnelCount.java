package io.stowage.engine.placement;

import io.stowage.codecs.FunnelEncoder;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.ChunkFilter;
import io.stowage.engine.candidate.FreeSpaceIndex;
import io.stowage.engine.candidate.StateCounts;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;

/**
 * Computes the <i>funnel</i> of a refused request: the number of chunks left after each {@link ChunkFilter}. The items
 * of a command share the scans: state filters are counted once per pool, and free space is updated incrementally.
 */
public final class FunnelCount {
    private final ChunkTable chunks;
    private final CandidateIndex index;
    private final FreeSpaceIndex freeSpace;
    private final StateCounts states;
    private final Placement placement;
    private int registered;
    private int inPool;
    private int inUse;
    private int healthy;
    private int notIsolated;
    private int tier;
    private int space;
    private int spread;
    private boolean isSeparable;
    private int sharing;
    private int countedPool;
    private int countedView;
    private long countedBytes;
    private long countedAt = -1;
    private int counted;

    public FunnelCount(final ChunkTable chunks, final CandidateIndex index, final Placement placement) {
        this.chunks = chunks;
        this.index = index;
        this.placement = placement;
        freeSpace = index.freeSpace();
        states = new StateCounts(chunks, index);
    }

    /** Zeroes the counts of chunks left after each placement filter, as reported for granted items. */
    public void clear() {
        registered = inPool = inUse = healthy = notIsolated = tier = space = spread = sharing = 0;
        isSeparable = false;
    }

    /**
     * Counts the chunks left after each placement filter for a refused request, taking into account the segments placed
     * before it failed.
     */
    public void count(final PlacementRequest request) {
        states.count(request.pool(), SpaceClass.tier(request.spaceClass()));
        registered = chunks.count();
        inPool = states.passing(ChunkFilter.POOL);
        inUse = states.passing(ChunkFilter.IN_USE);
        healthy = states.passing(ChunkFilter.HEALTHY);
        notIsolated = states.passing(ChunkFilter.NOT_ISOLATED);
        tier = states.passing(ChunkFilter.TIER);
        final int view = CandidateView.view(request.limitedClass(), request.protects(), false);
        freeSpace.open(view);
        space = countSpace(request.pool(), view, request.segmentBytes());
        final int apart = countApart(placement.separable(), view, request);
        spread = placement.lowestLevel() == TopologyOrder.NODE
                ? apart
                : countApart(placement.spreadEnough(), view, request);
        sharing = apart - spread;
    }

    private int countApart(final Region region, final int view, final PlacementRequest request) {
        isSeparable = region.takesSegments(view);
        return space - region.countExcluded(freeSpace, view, request.segmentBytes());
    }

    /**
     * Counts the pool's chunks that can take a segment of size {@code bytes} under the space limits of the candidate
     * set {@code view}. The last result is reused while the arguments and the free-space index are unchanged.
     */
    private int countSpace(final int pool, final int view, final long bytes) {
        if (countedAt != freeSpace.changes() || countedPool != pool || countedView != view || countedBytes != bytes) {
            countedAt = freeSpace.changes();
            countedPool = pool;
            countedView = view;
            countedBytes = bytes;
            counted = freeSpace.count(
                    view, index.order().poolStart(pool), index.order().poolEnd(pool), bytes);
        }
        return counted;
    }

    /**
     * Returns whether the refused request lacks failure domains rather than space. That is so in two cases: the tier
     * has eligible chunks, but each is excluded or in a failure domain that the extent may not use twice; or a chunk
     * with space is ruled out only by the request's strict spread.
     */
    public boolean lacksDomain() {
        return (tier > 0 && !isSeparable) || sharing > 0;
    }

    /** Writes the number of chunks left after each placement filter to a reply. */
    public void encode(final FunnelEncoder target) {
        target.registered(registered)
                .inPool(inPool)
                .inUse(inUse)
                .healthy(healthy)
                .notIsolated(notIsolated)
                .tier(tier)
                .space(space)
                .spread(spread);
    }
}
