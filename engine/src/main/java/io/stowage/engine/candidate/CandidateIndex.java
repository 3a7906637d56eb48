package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;

/**
 * Which chunks can take a segment, for every set of limits, in the order of the topology.
 *
 * <p>A chunk that has room for a whole extent is in the {@link CandidateView}s of the limits that it fulfils, with its capacity as the
 * weight: what is drawn is drawn from these. A chunk with less room has that room in a tree of maxima instead, so that
 * the last space of a cluster is found as surely. {@link CandidateViews} hold both; this class keeps them, and all else that is derived from
 * the tables, up to date.
 *
 * <p>Everything is derived: after a change of the topology or the configuration it is made anew when somebody asks. While an item of a
 * reservation is placed it may be ahead of the tables; {@code space.Grant} says when.
 */
public final class CandidateIndex {
    private static final int FEW_CHANGES = 1_024;

    private final ChunkTable chunks;
    private final ConfigTable config;
    private final ChunkSpaceTable space;
    private final ChunkEligibility eligibility;
    private final TopologyOrder order;
    private final RebuildHeadroom headroom;
    private final FormerLimit former;
    private final PoolFill fill;
    private final PrefetchAllowance prefetch;
    private final CandidateViews views;
    private final RoomIndex allRooms;
    private final FreeSlots slots;
    private final EmptiestChunks emptiest;
    private boolean isStale = true;
    private long statesChanged;

    /** Takes the memory. */
    public CandidateIndex(final Tables tables, final FormerLimit.Factory formerLimit) {
        chunks = tables.chunks;
        config = tables.config;
        space = tables.chunkSpace;
        eligibility = new ChunkEligibility(tables);
        order = new TopologyOrder(tables.memory, chunks, tables.nodes, tables.domains, tables.pools.capacity());
        fill = new PoolFill(order.pools());
        headroom = new RebuildHeadroom(tables, order, fill);
        former = formerLimit.create(tables, order, fill);
        views = new CandidateViews(tables.memory, order, eligibility, chunks.capacity());
        allRooms = new RoomIndex(tables.memory, order, eligibility, chunks.capacity());
        slots = new FreeSlots(tables, eligibility);
        emptiest = new EmptiestChunks(tables, order, eligibility, slots);
        prefetch = new PrefetchAllowance(tables, this, order);
    }

    /** The topology or the configuration changed, or the tables were loaded: all is made anew before the next decision. */
    public void invalidate() {
        isStale = true;
        emptiest.close();
    }

    /** {@return whether {@link #prepare} would make all of it anew, after a change that it cannot follow} */
    public boolean isStale() {
        return isStale;
    }

    /** Makes all of it anew if anything has changed that it cannot follow. To be called before each decision. */
    public void prepare() {
        if (isStale) {
            rebuild();
        }
        statesChanged = 0;
    }

    private void rebuild() {
        eligibility.extentBytes(config.value(Setting.EXTENT_BYTES));
        order.build();
        views.clear();
        fill.clear(config.value(Setting.EXTENT_BYTES));
        headroom.clear();
        former.clear();
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                views.collect(chunk, tier, position);
                headroom.changed(chunk, tier);
                former.changed(chunk, tier, position, eligibility.takesSegments(chunk, tier), 0);
                fill.addCapacity(order.pool(position), tier, space.capacity(chunk, tier));
                fill.addAllocated(order.pool(position), tier, space.allocated(chunk, tier));
            }
            slots.collect(chunk, position);
        }
        views.close();
        allRooms.close();
        slots.close(order.count());
        isStale = false;
        fill.stateChanged();
    }

    /**
     * A chunk's space changed.
     *
     * @param delta        of what is allocated there, bytes.
     * @param nominalDelta of what counts towards the oversubscription, bytes.
     */
    public void spaceChanged(final int chunk, final int tier, final long delta, final long nominalDelta) {
        if (!isStale) {
            final int position = order.position(chunk);
            final int pool = order.pool(position);
            fill.addAllocated(pool, tier, delta);
            fill.addMoves(pool, tier, 1, Math.max(Math.abs(delta), Math.abs(nominalDelta)));
            if (follow(chunk, tier, position, delta, nominalDelta)) {
                former.filled(pool, tier, delta);
            }
            if (delta < 0) {
                emptiest.follow(chunk);
            }
        }
    }

    /** A chunk takes more or fewer copies. */
    public void copiesChanged(final int chunk, final int tier) {
        if (!isStale) {
            headroom.changed(chunk, tier);
        }
    }

    /**
     * Counts segments of one extent before they stand in the tables, where these figures tell all that a decision looks at.
     *
     * @return false where nothing was done: {@link #count} must follow, once the tables have them.
     */
    public boolean countAhead(final PlacedSegments segments, final int from, final int to) {
        if (allRooms.isOpen() || !views.fill(segments, from, to)) {
            return false;
        }
        countInPool(segments, to - from, to - from);
        return true;
    }

    /** Counts segments of one extent that stand in the tables. */
    public void count(final PlacedSegments segments, final int from, final int to) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        final long bytes = segments.bytes();
        int far = 0;
        for (int i = from; i < to; i++) {
            far += follow(segments.chunk(i), tier, segments.position(i), bytes, bytes) ? 1 : 0;
        }
        countInPool(segments, to - from, far);
    }

    private void countInPool(final PlacedSegments segments, final int count, final int far) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        fill.addAllocated(segments.pool(), tier, count * segments.bytes());
        fill.addMoves(segments.pool(), tier, count, segments.bytes());
        former.filled(segments.pool(), tier, far * segments.bytes());
    }

    /**
     * Follows what changed of a chunk's space, but for the sums of its pool. True where the chunk is far from any limit before and
     * after, so that its headroom need not be measured anew.
     */
    private boolean follow(
            final int chunk, final int tier, final int position, final long delta, final long nominalDelta) {
        final boolean isFar = views.filled(chunk, tier, position, taken(tier, delta, nominalDelta));
        final boolean keepsStake = isFar && delta == nominalDelta;
        if (!isFar) {
            headroom.changed(chunk, tier);
        }
        if (!keepsStake) {
            former.changed(chunk, tier, position, eligibility.takesSegments(chunk, tier), delta);
        }
        if (allRooms.isOpen()) {
            allRooms.follow(chunk, tier, position);
        }
        return keepsStake;
    }

    /**
     * What a change takes of the slack, at most, MiB. On PERFORMANCE the share of prioritized data gains nothing by other data.
     */
    private static long taken(final int tier, final long delta, final long nominalDelta) {
        final long most = Math.max(delta, nominalDelta);
        return CandidateViews.mib(tier == SpaceClass.PERFORMANCE ? Math.max(0, most) : most);
    }

    /** A chunk's capacity, tiers or state changed. */
    public void chunkChanged(final int chunk) {
        if (isStale) {
            return;
        }
        final int position = order.position(chunk);
        fill.stateChanged();
        allRooms.close();
        boolean viewsChanged = false;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            headroom.changed(chunk, tier);
            former.changed(chunk, tier, position, eligibility.takesSegments(chunk, tier), 0);
            viewsChanged |= views.changed(chunk, tier, position);
        }
        slots.follow(chunk, position);
        emptiest.follow(chunk);
        giveUpAfterMany(viewsChanged);
    }

    /** A reposition took a slot of a chunk, or gave it back. */
    public void slotsChanged(final int chunk) {
        if (!isStale) {
            slots.follow(chunk, order.position(chunk));
            emptiest.follow(chunk);
        }
    }

    /**
     * A chunk's capacity is about to change.
     *
     * @param delta bytes.
     */
    public void capacityChanged(final int chunk, final int tier, final long delta) {
        if (!isStale) {
            final int pool = order.pool(order.position(chunk));
            fill.addCapacity(pool, tier, delta);
            headroom.capacityChanged(pool, tier);
        }
    }

    /**
     * Where a large share of the chunks comes or goes between two decisions, making all anew is cheaper than following each.
     * Never by a grant: what a decision reads must be true to its end.
     */
    private void giveUpAfterMany(final boolean viewsChanged) {
        statesChanged += viewsChanged ? 1 : 0;
        if (statesChanged > FEW_CHANGES + order.count() / 8) {
            invalidate();
        }
    }

    /** Whether a chunk takes new segments at all: no {@link ChunkFilter} of its state stops it. */
    public boolean isEligible(final int chunk) {
        return eligibility.isEligible(chunk);
    }

    /** {@return the order of the chunks, as of the last {@link #prepare}} */
    public TopologyOrder order() {
        return order;
    }

    /** {@return which chunks can take a segment, as of the last {@link #prepare} and what changed since} */
    public CandidateViews views() {
        return views;
    }

    /** {@return the slots that are free, as of the last {@link #prepare} and what changed since} */
    public FreeSlots slots() {
        return slots;
    }

    /** {@return where moves go} */
    public EmptiestChunks emptiest() {
        return emptiest;
    }

    /** {@return what the pools have and hold, as of the last {@link #prepare} and what changed since} */
    public PoolFill fill() {
        return fill;
    }

    public PrefetchAllowance prefetch() {
        return prefetch;
    }

    /** {@return the limit of new data} */
    public RebuildHeadroom headroom() {
        return headroom;
    }

    /** {@return the limit of new data by the rules of levels 1 and 2} */
    public FormerLimit former() {
        return former;
    }

    /** {@return how often the state, the tiers or the capacity of any chunk has changed} */
    public long stateChanges() {
        return fill.stateChanges();
    }

    /** {@return the room of all chunks, to be opened for a view} */
    public RoomIndex rooms() {
        return allRooms;
    }

    /** Recomputes every mask, sum, weight and maximum from the tables. */
    public void verify() {
        if (!isStale) {
            views.verify(chunks);
            headroom.verify();
            former.verify();
            slots.verify(order);
            emptiest.verify();
            verifyFill();
        }
    }

    private void verifyFill() {
        final PoolFill counted = fill.empty();
        for (int position = 0; position < order.count(); position++) {
            final int chunk = order.chunk(position);
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                counted.addCapacity(order.pool(position), tier, space.capacity(chunk, tier));
                counted.addAllocated(order.pool(position), tier, space.allocated(chunk, tier));
            }
        }
        fill.verify(counted);
    }
}
