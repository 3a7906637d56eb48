package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.FittingExtents;
import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * The nodes that hold so much of the free room that every further extent needs them.
 *
 * <p>Segments of an extent stand on nodes apart. With room for c(i) segments on node i, so many extents of r segments still fit: the largest N
 * with {@code sum of min(c(i), N) >= r * N}. A node with {@code c(i) >= N} is <i>critical</i>. Where an extent takes all critical nodes, or r of them, N - 1
 * extents fit behind it, whatever else it takes: N falls to N - 1 in the terms of the critical ones by itself, and the terms of the others that it takes fall by one, so
 * that the sum falls by no more than r, and r * N by r. Any other choice may strand room.
 *
 * <p>Where segments may share a node, chunks stand in for nodes; with strict spread, the domains that they must not share.
 *
 * <p>Finding them takes a look at all chunks of the pool. Where there are none, the largest node has so much less room than N, and whatever comes or goes of a
 * segment's size moves the two by at most one towards each other: until as much has moved there are still none, and nobody looks.
 */
final class CriticalNodes {
    /** Segments may share a node. */
    static final int CHUNKS = TopologyOrder.NODE - 1;

    private static final int SLOT_BITS = 6;

    /** Kinds of extents that are remembered. */
    private static final int KINDS = 1 << SLOT_BITS;

    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;

    /** Of each kind: what it is, and until when there are none, by the changes of states and of space. */
    private static final int KIND = 0;

    private static final int STATES = 1;
    private static final int MOVED = 2;
    private static final int STRIDE = 4;

    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final int[] starts;
    private final long[] rooms;
    private final PoolFill fill;
    private final long[] none = new long[KINDS * STRIDE];
    private int nodes;
    private int count;
    private PlacementRequest request = new PlacementRequest();
    private int apart;
    private long kind;
    private int at;
    private int sum;

    CriticalNodes(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        limits = tables.limits;
        this.index = index;
        order = index.order();
        fill = index.fill();
        starts = new int[chunks.capacity()];
        rooms = new long[chunks.capacity()];
    }

    /**
     * Starts a request.
     *
     * @param level that no two segments share, of {@link TopologyOrder}; {@link #CHUNKS}.
     */
    void begin(final PlacementRequest asked, final int level) {
        request = asked;
        apart = level;
        sum = asked.pool() * SpaceClass.TIERS + SpaceClass.tier(asked.spaceClass());
        final long rest = ((asked.pool() * 64L + asked.width()) * 64L + asked.limitedClass()) * 16L
                + (asked.protects() ? 8 : 0)
                + (level - CHUNKS);
        kind = asked.segmentBytes() * MIXER + rest;
        at = (int) ((kind * MIXER) >>> (Long.SIZE - SLOT_BITS)) * STRIDE;
    }

    /**
     * Whether there may be any for the next extent, as far as is known without a look at the chunks.
     *
     * @return false where there are certainly none.
     */
    boolean mayBe() {
        return fill.moved(sum) >= none[at + MOVED]
                || none[at + KIND] != kind
                || none[at + STATES] != fill.stateChanges();
    }

    /** Finds them, in the order of all chunks, but for those that have a segment of the extent already. */
    int find(final Spread spread) {
        measure();
        final long fitting = FittingExtents.count(rooms, nodes, request.width());
        count = 0;
        for (int node = 0; node < nodes && fitting > 0; node++) {
            if (rooms[node] >= fitting) {
                final int start = starts[node];
                starts[node] = starts[count];
                rooms[node] = rooms[count];
                starts[count++] = start;
            }
        }
        remember(fitting);
        for (int i = count - 1; i >= 0 && request.existingCount() > 0; i--) {
            final int chunk = order.chunk(starts[i]);
            if (apart > TopologyOrder.NODE ? !spread.isAlone(chunk, apart) : !spread.isSeparate(chunk)) {
                drop(i);
            }
        }
        return count;
    }

    /** As long as less than half of the distance has come or gone, the largest node cannot be critical. */
    private void remember(final long fitting) {
        long largest = 0;
        for (int node = 0; node < nodes && count == 0; node++) {
            largest = Math.max(largest, rooms[node]);
        }
        final long half = count == 0 ? (fitting - largest) / 2 : 0;
        none[at + KIND] = kind;
        none[at + STATES] = fill.stateChanges();
        none[at + MOVED] = fill.moved(sum) + half * Math.min(request.segmentBytes(), fill.extentBytes());
    }

    /**
     * Where one of them begins.
     *
     * @param critical 0 to one less than there are.
     * @return first position.
     */
    int start(final int critical) {
        return starts[critical];
    }

    /** Position behind the last chunk of one that begins there. */
    int end(final int start) {
        return apart == CHUNKS ? start + 1 : order.end(start, apart);
    }

    /** Forgets one: the extent has a segment there. */
    void drop(final int critical) {
        starts[critical] = starts[--count];
        starts[count] = starts[--nodes];
    }

    /** Nodes with room that are not critical: their places follow those of the critical ones, until one of these is dropped. */
    int others() {
        return nodes - count;
    }

    int count() {
        return count;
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
                    segments += Math.max(0, limits.room(chunk, request.limitedClass(), request.protects()))
                            / request.segmentBytes();
                }
            }
            if (segments > 0) {
                starts[nodes] = start;
                rooms[nodes++] = segments;
            }
        }
    }
}
