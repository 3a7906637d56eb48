package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.ChunkFilter;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Chooses the chunks of an extent, one segment at a time. It prefers chunks with space for a whole extent below the
 * high-water mark, then those with such space at all, then the rest. Within that group it prefers the requested zone
 * until that has its share, then the best possible {@link Spread}. Finally it takes the least loaded of a few random
 * candidates.
 *
 * <p>Candidates are drawn in proportion to their capacity and compared by current load. This is the power of two
 * choices (Mitzenmacher, "The power of two choices in randomized load balancing", 1996) for unequal sizes (Wieder,
 * "Balanced allocations with heterogenous bins", 2007). With d candidates, an empty chunk gets at most d times its fair
 * share.
 *
 * <p>The pool's survival rule ({@link DomainLimit}) and then the {@link SpreadGuard} come before all preferences.
 *
 * <p>A feasible request is never refused: the set of allowed chunks is exact, and because failure domains are strictly
 * nested, no feasible choice blocks a later segment. Randomness comes from the generator in the cluster table, so the
 * same log gives the same choices.
 */
public final class Placement {
    private static final int CHUNK_SPREAD = 0;
    private static final int GROUPS = PlacementTrace.GROUP_TIGHT + 1;
    private static final int NO_GROUP = -1;

    private final ChunkTable chunks;
    private final ConfigTable config;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final AllowedRegion allowed;
    /**
     * The chunks currently allowed for the segment. Each attempt to find an unused failure domain narrows a copy of
     * this set.
     */
    private final Region whole;

    private final Region region;
    private final RegionChoice choice;
    private final PlainExtent plain;
    private final Spread spread;
    private final CriticalNodes critical;
    private final DomainLimit survival;
    private final SpreadGuard guard;
    private final ClusterTable cluster;
    private PlacementTrace trace = PlacementTrace.NONE;
    private PlacementRequest request = new PlacementRequest();
    private int lowestLevel;
    private boolean areNodesApart;
    private boolean usesCriticalNodes;
    private boolean mayHaveCriticalNodes;
    private int lastPosition;
    private int lastGroup;
    private int exhausted;

    /** Whether the request's last extent took the fast path, which leaves nothing for {@link #startAgain} to discard. */
    private boolean wasPlain;

    public Placement(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        config = tables.config;
        limits = tables.limits;
        this.index = index;
        order = index.order();
        whole = new Region(cluster, index);
        survival = new DomainLimit(tables, index);
        allowed = new AllowedRegion(tables, order, whole, survival);
        region = new Region(cluster, index);
        final Load load = new Load(tables, index);
        choice = new RegionChoice(tables, index, region, load);
        plain = new PlainExtent(cluster, index, load);
        spread = new Spread(tables, order, region);
        critical = new CriticalNodes(tables, index);
        guard = new SpreadGuard(tables, index, spread);
        allowed.obey(guard);
    }

    /** Sets the listener that traces each decision. */
    public void trace(final PlacementTrace listener) {
        trace = listener;
        choice.trace(listener);
    }

    /** Starts a request. Call {@link #beginExtent} next, for each of its extents. */
    public void begin(final PlacementRequest newRequest) {
        request = newRequest;
        wasPlain = false;
        index.prepare();
        choice.begin(newRequest);
        plain.begin();
        areNodesApart = config.value(Setting.MIN_SPREAD) != CHUNK_SPREAD;
        final int apart = separationLevel();
        // With strict spread and fewer domains than segments, the critical domains cannot be determined.
        usesCriticalNodes = cluster.level() >= FeatureLevel.V0_2
                && newRequest.width() > 1
                && (!newRequest.strictSpread() || order.domains(newRequest.pool(), apart) >= newRequest.width());
        if (usesCriticalNodes) {
            critical.begin(newRequest, apart);
        }
        survival.begin(newRequest);
        guard.begin(newRequest);
        allowed.begin(newRequest);
    }

    /**
     * Returns the level of the failure domains that an extent's segments must not share while there are enough. With
     * strict spread it is ZONE, or RACK if a zone is preferred. Otherwise it is NODE, or the chunk level if nodes may
     * be shared.
     */
    private int separationLevel() {
        if (request.strictSpread()) {
            return request.preferredZone() == RowTable.NONE ? TopologyOrder.ZONE : TopologyOrder.RACK;
        }
        return areNodesApart ? TopologyOrder.NODE : CriticalNodes.CHUNKS;
    }

    /** Starts the next extent of the request, using the pool's current usage. Existing segments count as placed. */
    public void beginExtent() {
        choice.beginExtent();
        if (survival.applies()) {
            survival.beginExtent();
        }
        if (!wasPlain) {
            startAgain();
        }
        wasPlain = false;
        mayHaveCriticalNodes = usesCriticalNodes && !survival.isPacked() && critical.mayExist();
        trace.onExtent(request);
    }

    /**
     * Returns whether the current extent can be placed by reading only the candidate index, assuming that the index has
     * a suitable chunk. If not, all earlier reservations must be written to the space tables first.
     */
    public boolean usesIndexOnly() {
        return choice.usesIndexOnly() && !mayHaveCriticalNodes && !survival.applies();
    }

    /** Discards the segments placed since {@link #beginExtent}. Existing segments still count. */
    public void startAgain() {
        spread.clear(request.pool(), areNodesApart);
        for (int i = 0; i < request.existingCount(); i++) {
            spread.add(request.existing(i));
        }
        final boolean wasGuarded = guard.startAgain();
        allowed.startAgain();
        if (survival.applies()) {
            survival.startAgain();
            if (survival.isPacked() && guard.mayCloseAbove(survival.level())) {
                survival.critical().placeDueFirst();
            }
        }
        if (survival.applies() || wasGuarded) {
            allowed.all();
        }
        lastPosition = RowTable.NONE;
        lastGroup = NO_GROUP;
        exhausted = 0;
        lowestLevel = strictLevel();
    }

    /**
     * Returns the topology level at which the next segment needs its own failure domain: NODE, unless the request
     * demands strict spread. Then it is the highest level with a domain that the extent does not use yet, except that
     * zones may be shared if one is preferred.
     */
    private int strictLevel() {
        int level = TopologyOrder.NODE;
        if (request.strictSpread()) {
            level = separationLevel();
            while (level > TopologyOrder.NODE && !hasUnusedDomain(level)) {
                level--;
            }
        }
        return level;
    }

    /** Returns whether the pool has a domain of this level that the extent does not use, and the survival rule allows. */
    private boolean hasUnusedDomain(final int level) {
        if (!survival.applies()) {
            return spread.domains(level) != order.domains(request.pool(), level);
        }
        final int end = order.poolEnd(request.pool());
        for (int start = order.poolStart(request.pool()); start < end; start = order.end(start, level)) {
            if (survival.allows(start) && spread.isAlone(order.chunk(start), level)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Chooses the chunks for all segments of the current extent, using the {@link PlainExtent} fast path if possible
     * and {@link #next} otherwise.
     *
     * @param start the first segment's index in {@code target}.
     * @return false if no chunk is left for some segment.
     */
    public boolean chooseExtent(final PlacedSegments target, final int start) {
        if (!mayHaveCriticalNodes
                && !survival.applies()
                && choice.isPlain()
                && request.isUnconstrained()
                && plain.choose(request, target, start)) {
            wasPlain = true;
            return true;
        }
        for (int segment = start; segment < start + request.segments(); segment++) {
            final int chunk = next();
            if (chunk == RowTable.NONE) {
                return false;
            }
            target.set(segment, chunk, lastPosition);
        }
        return true;
    }

    /**
     * Chooses the chunk of the next segment and counts it as placed.
     *
     * @return row in the chunk table, or {@link RowTable#NONE} if no chunk is suitable or the request must wait for a
     *     copy slot.
     */
    public int next() {
        if (lastPosition != RowTable.NONE) {
            spread.add(order.chunk(lastPosition), lastPosition);
        }
        if (survival.applies() && lastPosition != RowTable.NONE) {
            survival.add(lastPosition);
        }
        if (guard.decide() || survival.applies()) {
            allowed.all();
            resetSteps();
        }
        final int level = strictLevel();
        if (level != lowestLevel) {
            // Groups that were exhausted may have candidates at the new level.
            lowestLevel = level;
            exhausted = 0;
        }
        final int scope = allowed.scope(spread, choice.preferred());
        if (request.renews() && isRenewedInPlace(scope)) {
            return chosen(choice.hasSlot(choice.preferred()) ? order.position(choice.preferred()) : RowTable.NONE);
        }
        int position = nextCritical();
        if (position == RowTable.NONE) {
            position = nextPreferred(scope);
        }
        if (position == RowTable.NONE && allowed.widen()) {
            resetSteps();
            position = nextPreferred(scope);
        }
        while (position == RowTable.NONE && relaxForGuard()) {
            position = nextPreferred(scope);
        }
        if (position == RowTable.NONE && isPreviousChunkFeasible()) {
            position = order.position(request.previousChunk());
        }
        return chosen(position);
    }

    /**
     * Allows more chunks after the spread guard has left none. Safety outranks the packing of the survival rule, and
     * yields to the hard rules. Returns false if the guard is not the obstacle, or if its places are merely busy.
     */
    private boolean relaxForGuard() {
        if (guard.level() == SpreadGuard.OPEN || lacksSlot()) {
            return false;
        }
        if (survival.isPacked()) {
            survival.endPacking();
        } else {
            guard.relax();
        }
        allowed.all();
        resetSteps();
        return true;
    }

    /** {@return the spread guard as it applied to the segment last attempted} */
    public SpreadGuard guard() {
        return guard;
    }

    /** {@return the survival rule as it applies to the current extent} */
    public DomainLimit survival() {
        return survival;
    }

    /**
     * Places the next segment on a chunk chosen by {@link MoveChoice}, and returns its row. {@code level} is the spread
     * level reported to the trace.
     */
    int place(final int chunk, final int level) {
        final int position = order.position(chunk);
        region.reset(request.pool(), position, position + 1);
        trace.onStep(PlacementTrace.SCOPE_MOVE, groupOf(chunk), level, 1);
        return chosen(position);
    }

    private int chosen(final int position) {
        final int chosen = position == RowTable.NONE ? RowTable.NONE : order.chunk(position);
        choice.chosen(chosen);
        lastPosition = position;
        return chosen;
    }

    /**
     * Returns whether a rebuilt segment goes to its preferred chunk. That chunk must be able to take it, and give the
     * best spread within {@code scope}, the part of the pool to try first. If it is busy with other copies, the request
     * must be willing to wait.
     */
    private boolean isRenewedInPlace(final int scope) {
        final int chunk = choice.preferred();
        return chunk != RowTable.NONE
                && takes(chunk)
                && guard.allows(order.position(chunk))
                && (request.waitsForPreferred() || choice.isFree(chunk))
                && isBestSpread(chunk, scope);
    }

    boolean takes(final int chunk) {
        final int tier = SpaceClass.tier(request.spaceClass());
        return ChunkFilter.beforeSpace(chunks, chunk, request.pool(), tier) == ChunkFilter.NONE && isFeasible(chunk);
    }

    /**
     * Returns whether no other feasible chunk would spread the extent over failure domains better than this one.
     * Feasible chunks in {@code scope}, such as the preferred zone, rank above those in the rest of the pool.
     */
    private boolean isBestSpread(final int chunk, final int scope) {
        if (request.preferredZone() != RowTable.NONE) {
            allowed.confine(scope);
        }
        spread.first(whole);
        do {
            if (region.contains(order.position(chunk))) {
                trace.onStep(scope, groupOf(chunk), spread.level(), 1);
                return true;
            }
            for (int at = region.first(); at != RowTable.NONE; at = region.next(at)) {
                if (takes(order.chunk(at))) {
                    return false;
                }
            }
        } while (spread.next(whole, lowestLevel));
        return scope != PlacementTrace.SCOPE_POOL && isBestSpread(chunk, PlacementTrace.SCOPE_POOL);
    }

    private int groupOf(final int chunk) {
        final int position = order.position(chunk);
        if (index.views().contains(CandidateView.view(request.limitedClass(), request.protects(), true), position)) {
            return PlacementTrace.GROUP_BELOW_HIGH_WATER;
        }
        return index.views().contains(CandidateView.view(request.limitedClass(), request.protects(), false), position)
                ? PlacementTrace.GROUP_AMPLE
                : PlacementTrace.GROUP_TIGHT;
    }

    private int nextPreferred(final int scope) {
        int position = RowTable.NONE;
        for (int group = 0; group < GROUPS && position == RowTable.NONE && !waitsForSlot(); group++) {
            position = choose(scope, group);
            if (position == RowTable.NONE && scope != PlacementTrace.SCOPE_POOL && !choice.lacksSlot()) {
                position = choose(PlacementTrace.SCOPE_POOL, group);
            }
        }
        return position;
    }

    /**
     * Returns whether to wait rather than try fuller chunks: a suitable chunk was busy with other copies, and the
     * request does not restore redundancy.
     */
    private boolean waitsForSlot() {
        return lacksSlot() && !request.protects();
    }

    /**
     * Chooses a chunk on a node that the extent must still use to avoid stranding free space, and returns its position.
     * Returns {@code NONE} to let normal placement choose: if no such node can take the segment, if a segment can be
     * spared for the preferred chunk, or after restricting all remaining segments to such nodes.
     */
    private int nextCritical() {
        if (!mayHaveCriticalNodes) {
            return RowTable.NONE;
        }
        final int left = request.width() - spread.count();
        if (lastPosition == RowTable.NONE && critical.find(spread) >= left && allowed.confineTo(critical)) {
            mayHaveCriticalNodes = false;
            return RowTable.NONE;
        }
        if (choice.preferred() != RowTable.NONE && critical.count() < left) {
            return RowTable.NONE;
        }
        int position = RowTable.NONE;
        while (critical.count() > 0 && position == RowTable.NONE) {
            final int start = critical.start(0);
            allowed.only(start, critical.end(start));
            resetSteps();
            for (int group = 0; group < GROUPS && position == RowTable.NONE; group++) {
                position = chooseIn(PlacementTrace.SCOPE_CRITICAL, group);
            }
            critical.drop(0);
        }
        allowed.all();
        resetSteps();
        return position;
    }

    private void resetSteps() {
        exhausted = 0;
        lastGroup = NO_GROUP;
    }

    private boolean isPreviousChunkFeasible() {
        final int chunk = request.previousChunk();
        return chunk != RowTable.NONE
                && index.isEligible(chunk)
                && spread.isSeparate(chunk)
                && survival.allows(order.position(chunk))
                && limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects())
                && !lacksSlot()
                && choice.hasSlot(chunk);
    }

    /**
     * Chooses a chunk for the next segment, and returns its topology position or {@link RowTable#NONE}.
     *
     * @param scope the zones to search, as a {@link PlacementTrace} constant.
     * @param group the chunks to consider: below the high-water mark, with space for a whole extent, or nearly full.
     */
    private int choose(final int scope, final int group) {
        if ((exhausted & 1 << (scope * GROUPS + group)) != 0) {
            return RowTable.NONE;
        }
        if (request.preferredZone() != RowTable.NONE) {
            allowed.confine(scope);
        }
        return chooseIn(scope, group);
    }

    /**
     * Chooses one of the currently allowed chunks, and returns its topology position or {@link RowTable#NONE}.
     *
     * @param scope the part of the pool to which the caller has already limited them.
     * @param group the chunks to consider: below the high-water mark, with space for a whole extent, or nearly full.
     */
    private int chooseIn(final int scope, final int group) {
        if (group == PlacementTrace.GROUP_TIGHT) {
            return choice.isOversize() ? RowTable.NONE : chooseTight(scope);
        }
        return chooseAmple(scope, group);
    }

    private int chooseAmple(final int scope, final int group) {
        final int groupOfScope = scope * GROUPS + group;
        final boolean belowHighWater = group == PlacementTrace.GROUP_BELOW_HIGH_WATER;
        final int view = CandidateView.view(request.limitedClass(), request.protects(), belowHighWater);
        if (lastGroup == groupOfScope) {
            spread.resume();
        } else if (isNothingAllowed(view)) {
            return RowTable.NONE;
        } else {
            spread.first(whole);
        }
        do {
            region.prepareDraws();
            if (choice.isTraced()) {
                trace.onStep(scope, group, spread.level(), region.weigh());
            }
            final int position = choice.draw(view, belowHighWater);
            if (position != RowTable.NONE) {
                lastGroup = skipsSteps() ? groupOfScope : NO_GROUP;
                return position;
            }
        } while (!choice.lacksSlot() && advanceStep(view));
        exhausted |= skipsSteps() ? 1 << groupOfScope : 0;
        lastGroup = NO_GROUP;
        return RowTable.NONE;
    }

    /**
     * Relaxes the failure domain separation by one step, and returns false if it cannot be relaxed further. It
     * reselects the candidate set {@code view}, because another may have been used meanwhile.
     */
    private boolean advanceStep(final int view) {
        whole.open(view);
        return spread.next(whole, lowestLevel);
    }

    private boolean isNothingAllowed(final int view) {
        whole.open(view);
        return whole.weigh() == 0;
    }

    /**
     * Returns whether search steps known to have no candidates may be skipped. They may not for segments larger than an
     * extent, where skipping would omit random draws, or while tracing, which must show every step.
     */
    private boolean skipsSteps() {
        return !choice.isOversize() && !choice.isTraced();
    }

    private int chooseTight(final int scope) {
        lastGroup = NO_GROUP;
        spread.first(whole);
        do {
            final int position = choice.emptiest();
            trace.onStep(scope, PlacementTrace.GROUP_TIGHT, spread.level(), position == RowTable.NONE ? 0 : 1);
            if (position != RowTable.NONE) {
                return position;
            }
        } while (!choice.lacksSlot() && spread.next(whole, lowestLevel));
        return RowTable.NONE;
    }

    /**
     * Returns whether any suitable chunk tried for the current extent was at its limit of concurrent copies. If no
     * other chunk was chosen, waiting may help.
     */
    public boolean lacksSlot() {
        return choice.busyCount() > 0;
    }

    /**
     * {@return how many suitable chunks tried for the current extent were at their limit of concurrent copies, up to
     * eight}
     */
    public int busyCount() {
        return choice.busyCount();
    }

    /**
     * Returns the table row of a suitable chunk that is at its limit of concurrent copies.
     *
     * @param i an index below {@link #busyCount}.
     */
    public int busyChunk(final int i) {
        return choice.busyChunk(i);
    }

    /** {@return the object that picks one of the allowed chunks, for explanations} */
    public RegionChoice choice() {
        return choice;
    }

    /**
     * {@return the topology position of the chunk last chosen by {@link #next} or for a move, or {@link RowTable#NONE}
     * if that choice failed or none was made for this extent}
     */
    public int position() {
        return lastPosition;
    }

    /** Returns the ID of the chunk at a position. */
    public int id(final int position) {
        return order.id(position);
    }

    /**
     * Reports the result of one item of a placement request to the trace listener. {@code expected} and {@code found}
     * are the figures that explain a refusal.
     */
    public void endItem(final ResultCode result, final Reason reason, final long expected, final long found) {
        trace.onItem(result, reason, expected, found);
    }

    /**
     * {@return the {@link TopologyOrder} level at which the segment last attempted, placed or not, needed its own
     * failure domain} Without strict spread it is always NODE, even if nodes may be shared.
     */
    public int lowestLevel() {
        return lowestLevel;
    }

    /**
     * Returns how many of the current extent's new segments, placed or not, each need their own failure domain of the
     * {@link #lowestLevel}. At NODE level that is all of them; above it, at most those already placed plus the pool's
     * unused domains.
     */
    public int segmentsApart() {
        if (lowestLevel == TopologyOrder.NODE) {
            return request.segments();
        }
        final int unused = order.domains(request.pool(), lowestLevel) - spread.domains(lowestLevel);
        return Math.min(request.segments(), spread.count() - request.existingCount() + unused);
    }

    /**
     * Returns whether the next segment may go to a chunk: it is not excluded, is far enough from the extent's other
     * segments, and has space. The caller must check the chunk's state, pool and tier.
     */
    public boolean isFeasible(final int chunk) {
        return isSeparable(chunk)
                && isSpreadEnough(chunk)
                && survival.allows(order.position(chunk))
                && limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects());
    }

    /**
     * Returns the allowed chunks that share no host with a placed segment, regardless of space. As a side effect, the
     * next search for a chunk restarts from the widest failure domain separation.
     */
    Region separable() {
        return apartAt(TopologyOrder.NODE);
    }

    /**
     * Returns the allowed chunks that share no failure domain of the {@link #lowestLevel} with a placed segment,
     * regardless of space.
     */
    Region spreadEnough() {
        return apartAt(lowestLevel);
    }

    private Region apartAt(final int level) {
        lastGroup = NO_GROUP;
        spread.separate(whole, level);
        return region;
    }

    /** Ends a command, and stops updating the free-space index opened for its items. */
    public void end() {
        index.freeSpace().close();
    }

    private boolean isSeparable(final int chunk) {
        return !request.isExcluded(chunk) && spread.isSeparate(chunk);
    }

    /**
     * Returns whether the chunk's failure domain at the {@link #lowestLevel} holds none of the extent's earlier
     * segments. Always true if that level is NODE, which is checked separately.
     */
    private boolean isSpreadEnough(final int chunk) {
        return lowestLevel == TopologyOrder.NODE || spread.isAlone(chunk, lowestLevel);
    }
}
