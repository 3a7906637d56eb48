package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.EmptiestChunks;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Feedback;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Chooses the destination of a moved segment: among the chunks that preserve the extent's spread, the emptiest one with
 * the best {@link Spread}. There is no random draw because, unlike new data, moves should fill a newly added chunk. If
 * no chunk qualifies, the {@link MovePurpose} decides whether normal placement may be used.
 * {@code io.stowage.model.placement.MoveRules} is the reference model.
 */
public final class MoveChoice {
    /** A tolerance larger than the floating-point error in the difference of two fill ratios. */
    private static final double ROUNDING_PPM = 1e-6;

    private final ClusterTable cluster;
    private final PlanTable plan;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final PoolTable pools;
    private final ConfigTable config;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final ChunkLoads loads;
    private final TopologyOrder order;
    private final EmptiestChunks emptiest;
    private final Placement placement;
    private final SpreadGuard guard;
    private final IntPredicate hasSlot;
    private final Region whole;
    private final Region region;
    private final AllowedRegion allowed;
    private final Spread spread;
    private final EvacuationSpread evacuation;
    private PlacementRequest request = new PlacementRequest();
    private MovePurpose purpose = MovePurpose.OWN;
    private int source;
    private int tier;
    private boolean isForSpread;
    private int awaited;
    private Reason refusal = Reason.NONE;

    /**
     * Creates the chooser. {@code hasSlot} tests whether a chunk, given by its table row, can run one more copy for the
     * current move.
     */
    public MoveChoice(
            final Tables tables, final CandidateIndex index, final Placement placement, final IntPredicate hasSlot) {
        cluster = tables.cluster;
        plan = tables.plan;
        chunks = tables.chunks;
        nodes = tables.nodes;
        pools = tables.pools;
        config = tables.config;
        space = tables.chunkSpace;
        disks = tables.disks;
        limits = tables.limits;
        loads = tables.loads;
        order = index.order();
        emptiest = index.emptiest();
        this.placement = placement;
        guard = placement.guard();
        this.hasSlot = hasSlot;
        whole = new Region(tables.cluster, index);
        region = new Region(tables.cluster, index);
        allowed = new AllowedRegion(tables, order, whole, placement.survival());
        spread = new Spread(tables, order, region);
        evacuation = new EvacuationSpread(tables, index, placement, spread, hasSlot);
    }

    /**
     * Chooses the destination of a moved segment. {@link Placement#beginExtent} must have been called.
     *
     * @param from the source chunk's row.
     * @return the destination's row, or {@link RowTable#NONE}; the cause is then in {@link #awaited}, {@link #refusal}
     *     or the placement.
     */
    public int choose(final PlacementRequest newRequest, final int from, final MovePurpose movePurpose) {
        begin(newRequest, from, movePurpose);
        if (movePurpose != MovePurpose.BALANCE && isPreferredSuitable()) {
            return withSlot(placement.place(newRequest.preferred(), TopologyOrder.NODE));
        }
        final boolean seeksZone = movePurpose != MovePurpose.BALANCE && isZoneShort() && !isInZone(source);
        final int found = seeksZone ? RowTable.NONE : search();
        if (found != RowTable.NONE) {
            return placement.place(found, spread.level());
        }
        if (awaited != RowTable.NONE) {
            return RowTable.NONE;
        }
        if (movePurpose != MovePurpose.BALANCE) {
            return placeNormally();
        }
        return disks.score(source) == 0 && cluster.level() >= FeatureLevel.V0_4 ? leaveFailingDisk() : refuseBalance();
    }

    /**
     * Returns the healthiest, then emptiest, destination for a segment on a failing disk, ignoring balance targets. It
     * must be neither failing nor excluded from balance, preserve the spread over failure domains, and stay below the
     * high-water mark. Returns {@code NONE} if there is none, or it is busy with other copies.
     */
    private int leaveFailingDisk() {
        allowKeepingSpread();
        int best = RowTable.NONE;
        for (int at = whole.first(); at != RowTable.NONE; at = whole.next(at)) {
            final int chunk = order.chunk(at);
            if (disks.score(chunk) > 0
                    && plan.get(chunk, PlanTable.OfChunk.IS_LEFT_OUT) == 0
                    && (best == RowTable.NONE || isHealthierOrEmptier(chunk, best))
                    && staysBelowHighWater(chunk)
                    && placement.takes(chunk)) {
                best = chunk;
            }
        }
        return best == RowTable.NONE
                ? refuse(Reason.SIBLINGS_IN_THE_WAY)
                : withSlot(placement.place(best, TopologyOrder.NODE));
    }

    private boolean isHealthierOrEmptier(final int chunk, final int other) {
        final int better = disks.score(chunk) - disks.score(other);
        return better == 0 ? fill(chunk, 0) < fill(other, 0) : better > 0;
    }

    /**
     * Returns the destination row for a move off chunk {@code from} that improves an extent's spread over failure
     * domains, or {@code NONE} if the move is refused or must wait. The destination must stay below the high-water
     * mark, and either be in a preferred zone that lacks its share, or improve the spread at the highest possible
     * level. A move that brings the extent closer to the survival rule needs neither. Nor does one out of a domain whose
     * loss would destroy the extent, if there is no other destination.
     *
     * @param local the chunk on the volume's node, which is used if it qualifies, or {@link RowTable#NONE}.
     */
    public int chooseForSpread(final PlacementRequest newRequest, final int from, final int local) {
        begin(newRequest, from, MovePurpose.OWN);
        isForSpread = true;
        if (placement.survival().requireImprovement()) {
            final int chunk = placement.next();
            return chunk == RowTable.NONE ? RowTable.NONE : withSlot(chunk);
        }
        guard.decide();
        if (isZoneShort() && !isInZone(source)) {
            allowed.begin(request);
            allowed.confine(PlacementTrace.SCOPE_PREFERRED_ZONE);
            guard.restrict(whole);
            final int found = placeForSpread(local);
            if (found != RowTable.NONE || awaited != RowTable.NONE) {
                return found;
            }
        }
        for (int level = TopologyOrder.ZONE; level >= TopologyOrder.NODE; level--) {
            if (!spread.isAlone(source, level)) {
                allowKeepingSpread();
                spread.excludeUnlessBetter(whole, source, level);
                final int found = placeForSpread(local);
                if (found != RowTable.NONE || awaited != RowTable.NONE) {
                    return found;
                }
            }
        }
        return guard.allows(order.position(source)) ? refuse(Reason.SPREAD_NOT_IMPROVED) : leaveFatalDomain();
    }

    /**
     * Returns the emptiest chunk, also above the high-water mark, that keeps the spread and is in a domain that the
     * guard leaves open. Returns {@code NONE} if there is none, or it is busy with other copies.
     */
    private int leaveFatalDomain() {
        allowKeepingSpread();
        guard.restrict(whole);
        int best = RowTable.NONE;
        for (int at = whole.first(); at != RowTable.NONE; at = whole.next(at)) {
            final int chunk = order.chunk(at);
            if (!disks.isDegraded(chunk)
                    && (best == RowTable.NONE || fill(chunk, 0) < fill(best, 0))
                    && placement.takes(chunk)) {
                best = chunk;
            }
        }
        return best == RowTable.NONE
                ? refuse(Reason.SPREAD_NOT_IMPROVED)
                : withSlot(placement.place(best, TopologyOrder.NODE));
    }

    private int placeForSpread(final int local) {
        final int found = searchAllowed();
        final int best = found == RowTable.NONE ? awaited : found;
        // The local chunk must spread the extent as well as the best one, or the segment would move again.
        if (local != RowTable.NONE
                && best != RowTable.NONE
                && whole.contains(order.position(local))
                && !spread.hasMoreSiblings(local, best)
                && staysBelowHighWater(local)) {
            awaited = RowTable.NONE;
            return withSlot(placement.place(local, TopologyOrder.NODE));
        }
        return found == RowTable.NONE ? RowTable.NONE : placement.place(found, spread.level());
    }

    /**
     * Checks a move of a replica from chunk {@code from} to the node where its volume is attached. Returns
     * {@code local}, or {@code NONE} if the replica is already on that node, the destination is missing or busy, or the
     * move would reduce the spread over failure domains or the preferred zone's share.
     *
     * @param local the destination chunk on the volume's node, or {@link RowTable#NONE}.
     */
    public int chooseForLocality(final PlacementRequest newRequest, final int from, final int local) {
        begin(newRequest, from, MovePurpose.OWN);
        if (local == RowTable.NONE || chunks.node(local) == chunks.node(source)) {
            return refuse(Reason.LOCAL_NODE_UNAVAILABLE);
        }
        return keepsSpread(local)
                ? withSlot(placement.place(local, TopologyOrder.NODE))
                : refuse(Reason.MOVE_LOWERS_SPREAD);
    }

    /**
     * Returns whether balance may move a replica off chunk {@code from}, which is on the node where its volume is
     * attached. It may if the disk is degraded, or if after this and all running moves the chunk would still be too
     * full for the replica to be moved back.
     */
    public boolean mayEvict(final PlacementRequest newRequest, final int from) {
        final int inTier = SpaceClass.tier(newRequest.spaceClass());
        final long left =
                loads.of(from, inTier) - loads.ofSegment(from, newRequest.spaceClass(), newRequest.segmentBytes());
        return disks.isDegraded(from)
                || left >= ConfigTable.share(space.capacity(from, inTier), LocalChunks.keptPpm(config));
    }

    /**
     * Returns the destination row for a segment that leaves the full chunk {@code from} to free space for a drain, or
     * {@code NONE} if the move is refused or must wait. The destination needs more free space than the source will have
     * without the segment, counting running moves as finished. Chunks rank by preserved spread, then disk health, then
     * free space. Worse spread or a degraded disk is accepted only after a plan made no progress, and a domain that the
     * {@link SpreadGuard} closes comes last.
     */
    public int chooseToFreeSpace(final PlacementRequest newRequest, final int from) {
        begin(newRequest, from, MovePurpose.BALANCE);
        final boolean takesAny = pools.is(newRequest.pool(), tier, Feedback.MAY_LOWER_SPREAD);
        final long least =
                freeBytes(source) + loads.ofSegment(source, newRequest.spaceClass(), newRequest.segmentBytes());
        int best = RowTable.NONE;
        int bestFlaws = takesAny ? Integer.MAX_VALUE : 0;
        guard.decide();
        for (int at = order.poolStart(newRequest.pool()); at < order.poolEnd(newRequest.pool()); at++) {
            final int chunk = order.chunk(at);
            if (freeBytes(chunk) > least && placement.takes(chunk)) {
                final int flaws =
                        (keepsSpread(chunk) ? 0 : guard.allows(at) ? 2 : 4) + (disks.isDegraded(chunk) ? 1 : 0);
                if (flaws < bestFlaws
                        || (flaws == bestFlaws && (best == RowTable.NONE || freeBytes(chunk) > freeBytes(best)))) {
                    best = chunk;
                    bestFlaws = flaws;
                }
            }
        }
        return best == RowTable.NONE
                ? refuse(Reason.SIBLINGS_IN_THE_WAY)
                : withSlot(placement.place(best, TopologyOrder.NODE));
    }

    private long freeBytes(final int chunk) {
        return limits.limit(chunk, tier, true) - loads.of(chunk, tier);
    }

    private void begin(final PlacementRequest newRequest, final int from, final MovePurpose movePurpose) {
        isForSpread = false;
        request = newRequest;
        source = from;
        purpose = movePurpose;
        tier = SpaceClass.tier(newRequest.spaceClass());
        awaited = RowTable.NONE;
        refusal = Reason.NONE;
        spread.clear(newRequest.pool(), RebuildHeadroom.nodesApart(config));
        for (int i = 0; i < newRequest.existingCount(); i++) {
            spread.add(newRequest.existing(i));
        }
    }

    /**
     * {@return the table row of the destination that the move must wait for because it is busy with other copies, or
     * {@link RowTable#NONE}}
     */
    public int awaited() {
        return awaited;
    }

    /**
     * {@return the refusal reason recorded during the last choice, or {@link Reason#NONE}} It is meaningful only if
     * that choice returned no destination and has none to wait for.
     */
    public Reason refusal() {
        return refusal;
    }

    private boolean isPreferredSuitable() {
        final int chunk = request.preferred();
        return chunk != RowTable.NONE
                && placement.takes(chunk)
                && keepsSpread(chunk)
                && (staysBelowHighWater(chunk) || isDownhill(chunk));
    }

    private int search() {
        allowKeepingSpread();
        return searchAllowed();
    }

    private void allowKeepingSpread() {
        allowed.begin(request);
        if (isZoneShort() && isInZone(source)) {
            allowed.confine(PlacementTrace.SCOPE_PREFERRED_ZONE);
        }
        spread.excludeWorse(whole, source);
        if (!isUnlocated(source)) {
            whole.excludeUnlocated(order);
        }
    }

    private int searchAllowed() {
        spread.first(whole);
        int found;
        do {
            found = searchStep();
        } while (found == RowTable.NONE && awaited == RowTable.NONE && spread.next(whole, TopologyOrder.NODE));
        return found;
    }

    /**
     * Searches the current set of equally well-spread chunks for a destination, and returns its row or {@code NONE}. If
     * only a chunk that is busy with other copies serves the move's purpose, it sets {@code awaited} to that chunk and
     * returns {@code NONE}.
     */
    private int searchStep() {
        final int free = emptiestThatTakes(request.takesSlot());
        if (free != RowTable.NONE && isBeneficial(free)) {
            awaited = RowTable.NONE;
            return free;
        }
        final int any = request.takesSlot() && awaited == RowTable.NONE ? emptiestThatTakes(false) : RowTable.NONE;
        if (any != RowTable.NONE && isBeneficial(any)) {
            return withSlot(any);
        }
        if (purpose != MovePurpose.OWN || isForSpread || free == RowTable.NONE || awaited != RowTable.NONE) {
            return RowTable.NONE;
        }
        return isUphill(free) ? refuse(Reason.MOVE_UPHILL) : free;
    }

    /**
     * Returns the row of the chunk in the current region that will be emptiest after running moves, has space for the
     * segment and, if {@code needsSlot}, can run another copy. For balance and evacuation it must be below its balance
     * target. Returns {@code NONE} after a few failed tries; a try can fail because the index ignores the segment's
     * size and clients waiting for copy slots. The spread repair of a pinned extent then scans the region.
     */
    private int emptiestThatTakes(final boolean needsSlot) {
        for (int i = 0; i < RegionChoice.MAX_DRAWS / 2; i++) {
            final int position = emptiestIn(region, needsSlot);
            if (position == RowTable.NONE) {
                return RowTable.NONE;
            }
            final int chunk = order.chunk(position);
            if (limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects())
                    && !isTooSmallForSpread(chunk)) {
                if (!needsSlot || hasSlot.test(chunk)) {
                    return chunk;
                }
                awaited = awaited == RowTable.NONE && isBeneficial(chunk) ? chunk : awaited;
            }
            region.exclude(position, position + 1);
        }
        final boolean isPinned = SpaceClass.priority(request.limitedClass()) == SpaceClass.PRIORITIZED;
        return isForSpread && isPinned && !needsSlot && cluster.level() >= FeatureLevel.V0_5
                ? scanForEmptiest()
                : RowTable.NONE;
    }

    /**
     * Returns whether spread repair must pass over a chunk. One segment can take a small, empty chunk past the
     * high-water mark, although a larger and fuller one would stay below it.
     */
    private boolean isTooSmallForSpread(final int chunk) {
        return isForSpread && cluster.level() >= FeatureLevel.V0_8 && !staysBelowHighWater(chunk);
    }

    /**
     * Returns the emptiest chunk of the current region that has a healthy disk and space for the segment below the
     * high-water mark, or {@code NONE}. The index ignores the limit for pinned data, which any number of the emptiest
     * chunks may have reached.
     */
    private int scanForEmptiest() {
        int best = RowTable.NONE;
        for (int at = region.first(); at != RowTable.NONE; at = region.next(at)) {
            final int chunk = order.chunk(at);
            if (!disks.isDegraded(chunk)
                    && staysBelowHighWater(chunk)
                    && placement.takes(chunk)
                    && (best == RowTable.NONE || fill(chunk, 0) < fill(best, 0))) {
                best = chunk;
            }
        }
        return best;
    }

    private int emptiestIn(final Region where, final boolean needsSlot) {
        final int plane = EmptiestChunks.plane(tier, purpose != MovePurpose.OWN, needsSlot);
        int position;
        do {
            position = where.positionOfMax(emptiest.open(), plane);
        } while (position != RowTable.NONE && emptiest.refresh(plane, position));
        return position;
    }

    /**
     * Refuses a balance move and returns {@code NONE}. The recorded reason is {@code SIBLINGS_IN_THE_WAY} if the pool's
     * emptiest chunk below its balance target would be no fuller than the source after the move, so that another
     * segment is worth trying, or else {@code NOTHING_TO_BALANCE}.
     */
    private int refuseBalance() {
        whole.reset(request.pool(), order.poolStart(request.pool()), order.poolEnd(request.pool()));
        final int position = emptiestIn(whole, false);
        final boolean isAnyBelowTarget = position != RowTable.NONE && isDownhill(order.chunk(position));
        return refuse(isAnyBelowTarget ? Reason.SIBLINGS_IN_THE_WAY : Reason.NOTHING_TO_BALANCE);
    }

    private int placeNormally() {
        final int chunk = placement.next();
        if (chunk == RowTable.NONE) {
            return RowTable.NONE;
        }
        if (purpose == MovePurpose.EVACUATION) {
            final int reviewed = evacuation.review(request, source, chunk, isZoneShort());
            return reviewed == RowTable.NONE ? refuse(Reason.SPREAD_AWAITED) : withSlot(reviewed);
        }
        if (isZoneShort() && !isInZone(source) && isInZone(chunk)) {
            return withSlot(chunk);
        }
        if (!keepsSpread(chunk)) {
            return refuse(refusal == Reason.NONE ? Reason.MOVE_LOWERS_SPREAD : refusal);
        }
        return isBeneficial(chunk) || !isUphill(chunk) ? withSlot(chunk) : refuse(Reason.MOVE_UPHILL);
    }

    private int withSlot(final int chunk) {
        if (!request.takesSlot() || hasSlot.test(chunk)) {
            return chunk;
        }
        awaited = chunk;
        return RowTable.NONE;
    }

    private int refuse(final Reason reason) {
        refusal = reason;
        return RowTable.NONE;
    }

    /**
     * Returns whether a destination, already known to preserve the spread over failure domains, is worth moving to. For
     * an evacuation it always is. For a move to improve the spread it must stay below the high-water mark. Otherwise it
     * must end up no fuller than the source or, for an extent manager's own move, improve the spread and stay below
     * that mark.
     */
    private boolean isBeneficial(final int chunk) {
        if (isForSpread) {
            return staysBelowHighWater(chunk);
        }
        return purpose == MovePurpose.EVACUATION
                || isDownhill(chunk)
                || (purpose == MovePurpose.OWN && spread.hasMoreSiblings(source, chunk) && staysBelowHighWater(chunk));
    }

    private boolean keepsSpread(final int chunk) {
        return !spread.hasMoreSiblings(chunk, source)
                && (!isUnlocated(chunk) || isUnlocated(source))
                && (!isZoneShort() || !isInZone(source) || isInZone(chunk));
    }

    private boolean isUnlocated(final int chunk) {
        return nodes.isUnlocated(chunks.node(chunk));
    }

    /**
     * Returns whether the request has a preferred zone that holds less than its share of the extent's segments, not
     * counting the one being moved.
     */
    private boolean isZoneShort() {
        return request.preferredZone() != RowTable.NONE
                && spread.countInZone(request.preferredZone())
                        < placement.survival().shareOfZone(PlacementRequest.shareOfZone(request.width()));
    }

    private boolean isInZone(final int chunk) {
        return nodes.zone(chunks.node(chunk)) == request.preferredZone();
    }

    private boolean staysBelowHighWater(final int chunk) {
        return limits.staysBelowHighWater(chunk, tier, request.segmentBytes());
    }

    /**
     * Returns whether the chunk will be no fuller than the source after this move and all running moves. For a balance
     * move it must be emptier by the pool's margin, which is nonzero only while balance accepts moves to any emptier
     * chunk.
     */
    private boolean isDownhill(final int chunk) {
        final long weight = loads.ofSegment(source, request.spaceClass(), request.segmentBytes());
        final long marginPpm =
                purpose == MovePurpose.BALANCE ? pools.feedback(request.pool(), tier, Feedback.MARGIN_PPM) : 0;
        return fill(chunk, weight) + (double) marginPpm / ChunkLoads.WHOLE_PPM <= fill(source, -weight);
    }

    /**
     * Returns whether the chunk is more than {@code BALANCE_START_PPM} fuller than the source, so that balance would
     * undo a move to it. Running moves count as finished; the proposed move does not count.
     */
    private boolean isUphill(final int chunk) {
        final double ppm = (fill(chunk, 0) - fill(source, 0)) * ChunkLoads.WHOLE_PPM;
        return ppm - (cluster.level() >= FeatureLevel.V0_4 ? ROUNDING_PPM : 0)
                > config.value(Setting.BALANCE_START_PPM);
    }

    private double fill(final int chunk, final long moreBytes) {
        final long capacity = disks.weightedCapacity(chunk, space.capacity(chunk, tier));
        return capacity == 0 ? Double.MAX_VALUE : (double) (loads.of(chunk, tier) + moreBytes) / capacity;
    }
}
