package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.FittingExtents;
import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;

/**
 * Finds the <i>critical</i> nodes: those with so much of the pool's free space that every further extent must use them,
 * or space is stranded.
 *
 * <p>If node i has space for c(i) segments, the number of extents of width r that fit is the largest N with
 * {@code sum of min(c(i), N) >= r * N}. A node is critical if {@code c(i) >= N}. If an extent uses all critical nodes,
 * or r of them, N - 1 more extents still fit, whichever other nodes it uses: the terms of the critical nodes drop to N
 * - 1 anyway, and those of the other chosen nodes drop by one, so the inequality holds for N - 1.
 *
 * <p>Chunks replace nodes if segments may share a node. With strict spread, the domains that segments must not share
 * do.
 *
 * <p>The search scans all chunks of the pool, so a negative result is cached. Each segment added or removed moves N and
 * the largest c(i) towards each other by at most one each, so no scan is needed until the gap could have closed.
 */
final class CriticalNodes {
    /** The level below nodes, used when segments may share a node. */
    static final int CHUNKS = TopologyOrder.NODE - 1;

    private static final int SLOT_BITS = 8;

    /** The entries that a kind may use. With only one, two kinds that collide would scan the pool for every request. */
    private static final int WAYS = 8;

    /** The number of cache entries, each for one kind of request. */
    private static final int KINDS = 1 << SLOT_BITS;

    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;

    /**
     * Fields of a cache entry: the kind of request, and the state and space counters up to which no node is critical.
     */
    private static final int KIND = 0;

    private static final int STATES = 1;
    private static final int MOVED = 2;
    private static final int STRIDE = 4;

    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final int[] starts;
    private final long[] freeSegments;
    private final PoolFill fill;
    private final long[] cache = new long[KINDS * STRIDE];
    private int nodes;
    private int count;
    private long fittingExtents;
    private PlacementRequest request = new PlacementRequest();
    private int separationLevel;
    private long kind;
    private int at;
    private int replacedWay;
    private int poolTier;

    CriticalNodes(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        space = tables.chunkSpace;
        limits = tables.limits;
        this.index = index;
        order = index.order();
        fill = index.fill();
        starts = new int[chunks.capacity()];
        freeSegments = new long[chunks.capacity()];
    }

    /**
     * Prepares to find the nodes that a request's extents must use to avoid stranding free space.
     *
     * @param level the {@link TopologyOrder} level whose domains no two segments may share, or {@link #CHUNKS}.
     */
    void begin(final PlacementRequest newRequest, final int level) {
        request = newRequest;
        separationLevel = level;
        poolTier = newRequest.pool() * SpaceClass.TIERS + SpaceClass.tier(newRequest.spaceClass());
        final long rest = ((newRequest.pool() * 64L + newRequest.width()) * 64L + newRequest.limitedClass()) * 16L
                + (newRequest.protects() ? 8 : 0)
                + (level - CHUNKS);
        kind = newRequest.segmentBytes() * MIXER + rest;
        at = cacheEntry();
    }

    /** Returns the offset of this kind's entry, or else of an unused one, or else of the next to be replaced. */
    private int cacheEntry() {
        final int first = (int) ((kind * MIXER) >>> (Long.SIZE - SLOT_BITS));
        for (int way = 0; way < WAYS; way++) {
            final int entry = (first + way) % KINDS * STRIDE;
            if (cache[entry + KIND] == kind || cache[entry + KIND] == 0) {
                return entry;
            }
        }
        replacedWay = (replacedWay + 1) % WAYS;
        return (first + replacedWay) % KINDS * STRIDE;
    }

    /**
     * Returns whether some node may have so much of the free space that the next extent must use it. Reads only the
     * cache, so false is certain, while true means that {@link #find} must check.
     */
    boolean mayExist() {
        return fill.churnBytes(poolTier) >= cache[at + MOVED]
                || cache[at + KIND] != kind
                || cache[at + STATES] != fill.stateChanges();
    }

    /**
     * Finds the nodes that the extent must use to avoid stranding free space and that have none of its segments yet,
     * and returns their number.
     */
    int find(final Spread spread) {
        measure();
        final long fitting = FittingExtents.count(freeSegments, nodes, request.width());
        count = 0;
        for (int node = 0; node < nodes && fitting > 0; node++) {
            if (freeSegments[node] >= fitting) {
                final int start = starts[node];
                starts[node] = starts[count];
                freeSegments[node] = freeSegments[count];
                starts[count++] = start;
            }
        }
        fittingExtents = fitting;
        remember(fitting);
        for (int i = count - 1; i >= 0 && request.existingCount() > 0; i--) {
            final int chunk = order.chunk(starts[i]);
            if (separationLevel > TopologyOrder.NODE
                    ? !spread.isAlone(chunk, separationLevel)
                    : !spread.isSeparate(chunk)) {
                drop(i);
            }
        }
        return count;
    }

    /**
     * Caches by how much the pool's space may change before a node could have so much of the free space that every
     * extent must use it. This is half the gap between {@code fitting}, the number of extents that fit, and the most
     * free segments on any node; 0 if such a node exists.
     */
    private void remember(final long fitting) {
        long largest = 0;
        for (int node = 0; node < nodes && count == 0; node++) {
            largest = Math.max(largest, freeSegments[node]);
        }
        final long half = count == 0 ? (fitting - largest) / 2 : 0;
        cache[at + KIND] = kind;
        cache[at + STATES] = fill.stateChanges();
        cache[at + MOVED] = fill.churnBytes(poolTier) + half * Math.min(request.segmentBytes(), fill.extentBytes());
    }

    /**
     * Returns the first topology position of a node that the extent must use.
     *
     * @param critical an index below {@link #count}.
     */
    int start(final int critical) {
        return starts[critical];
    }

    /** Returns the exclusive end position of the node, or other domain, that begins at {@code start}. */
    int end(final int start) {
        return separationLevel == CHUNKS ? start + 1 : order.end(start, separationLevel);
    }

    /**
     * Removes entry {@code critical} from the list of nodes that the extent must use, once that node has a segment or
     * has been tried. Other entries may change their index.
     */
    void drop(final int critical) {
        starts[critical] = starts[--count];
        starts[count] = starts[--nodes];
    }

    /**
     * Returns the number of nodes that have free space but that the extent need not use. Their indexes for
     * {@link #start} begin at {@link #count}, and change with each {@link #drop}.
     */
    int others() {
        return nodes - count;
    }

    int count() {
        return count;
    }

    /**
     * Returns whether the node at a position has so much free space that every extent must use it, if its prefetched
     * placements and reservations count as free. Placement may then have been forced to use it for one of them. Call
     * {@link #find} first.
     */
    boolean mayHaveBeenCritical(final int position) {
        final int start = separationLevel == CHUNKS ? position : order.start(position, separationLevel);
        return mayHaveBeenCritical(start, end(start), 1);
    }

    /** Returns the same for any range of positions, such as a rack, of which an extent may use several segments. */
    boolean mayHaveBeenCritical(final int start, final int end, final int segmentsPerExtent) {
        final int tier = SpaceClass.tier(request.spaceClass());
        long segments = 0;
        for (int each = start; each < end; each++) {
            final int chunk = order.chunk(each);
            if (index.isEligible(chunk) && chunks.offers(chunk, tier)) {
                final long free = limits.freeBytes(chunk, request.limitedClass(), request.protects())
                        + space.term(chunk, tier, Term.PREFETCHED)
                        + space.term(chunk, tier, Term.THICK_PENDING)
                        + space.term(chunk, tier, Term.THIN_PENDING);
                segments += Math.max(0, free) / request.segmentBytes();
            }
        }
        return fittingExtents > 0 && segments / segmentsPerExtent >= fittingExtents;
    }

    /** Lowers the number of extents that {@link #mayHaveBeenCritical} assumes to fit, because of the survival rule. */
    void fitAtMost(final long extents) {
        fittingExtents = Math.min(fittingExtents, extents);
    }

    private void measure() {
        final int tier = SpaceClass.tier(request.spaceClass());
        final int poolEnd = order.poolEnd(request.pool());
        nodes = 0;
        int end;
        for (int start = order.poolStart(request.pool()); start < poolEnd; start = end) {
            end = end(start);
            long segments = 0;
            for (int position = start; position < end; position++) {
                final int chunk = order.chunk(position);
                if (index.isEligible(chunk) && chunks.offers(chunk, tier)) {
                    segments += Math.max(0, limits.freeBytes(chunk, request.limitedClass(), request.protects()))
                            / request.segmentBytes();
                }
            }
            if (segments > 0) {
                starts[nodes] = start;
                freeSegments[nodes++] = segments;
            }
        }
    }
}
