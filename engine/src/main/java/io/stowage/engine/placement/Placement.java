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
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Chooses the chunks of one extent, segment by segment: of the chunks with ample room below the high-water mark, else of those
 * with ample room, else of the rest; of these in the preferred zone while it lacks its share; there by the best {@link Spread}
 * that has anything; and of what is left the less loaded of a few candidates.
 *
 * <p>Candidates are drawn in proportion to their capacity: the power of a few random choices (Mitzenmacher, "The power of
 * two choices in randomized load balancing", 1996) on live counts, for chunks of different sizes (Wieder, "Balanced
 * allocations with heterogenous bins", 2007). An empty chunk so gets at most as many times its fair share as there are
 * candidates.
 *
 * <p>A feasible request is never refused: what may be chosen next is known exactly, and as domains of one level do not overlap
 * and lie within those of the next, taking any feasible chunk never blocks a later one. What varies comes from the generator in the cluster's
 * row: the same log gives the same choice.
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
    /** What is allowed at the moment: each step takes its region out of it. */
    private final Region whole;

    private final Region region;
    private final RegionChoice choice;
    private final PlainExtent plain;
    private final Spread spread;
    private final CriticalNodes critical;
    private final ClusterTable cluster;
    private PlacementTrace trace = PlacementTrace.NONE;
    private PlacementRequest request = new PlacementRequest();
    private int lowestLevel;
    private boolean areNodesApart;
    private boolean sparesRoom;
    private boolean isScarce;
    private int lastPosition;
    private int lastGroup;
    private int exhausted;

    public Placement(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        config = tables.config;
        limits = tables.limits;
        this.index = index;
        order = index.order();
        whole = new Region(cluster, index);
        allowed = new AllowedRegion(tables, order, whole);
        region = new Region(cluster, index);
        final Load load = new Load(tables, index);
        choice = new RegionChoice(tables, index, region, load);
        plain = new PlainExtent(cluster, index, load);
        spread = new Spread(tables, order, region);
        critical = new CriticalNodes(tables, index);
    }

    /** Has every decision told, from now on. */
    public void trace(final PlacementTrace listener) {
        trace = listener;
        choice.trace(listener);
    }

    /**
     * Starts a request, whose extents follow by {@link #beginExtent}.
     *
     * @param asked what every segment must fulfil.
     */
    public void begin(final PlacementRequest asked) {
        request = asked;
        index.prepare();
        choice.begin(asked);
        areNodesApart = config.value(Setting.MIN_SPREAD) != CHUNK_SPREAD;
        final int apart = levelApart();
        // Where segments share some domains and not others, nobody knows which ones the next extent needs.
        sparesRoom = cluster.level() >= RulesLevel.V0_2
                && asked.width() > 1
                && (!asked.strictSpread() || order.domains(asked.pool(), apart) >= asked.width());
        if (sparesRoom) {
            critical.begin(asked, apart);
        }
        allowed.begin(asked);
    }

    /** What no two segments of an extent share, as long as there are enough. */
    private int levelApart() {
        if (request.strictSpread()) {
            return request.preferredZone() == RowTable.NONE ? TopologyOrder.ZONE : TopologyOrder.RACK;
        }
        return areNodesApart ? TopologyOrder.NODE : CriticalNodes.CHUNKS;
    }

    /** Starts an extent of the request, in the regime of this moment: the existing segments count as placed. */
    public void beginExtent() {
        choice.beginExtent();
        startAgain();
        isScarce = sparesRoom && critical.mayBe();
        trace.onExtent(request);
    }

    /**
     * Whether the extent that was begun is decided by the candidates' figures alone, as long as one is found. Else the tables of space must tell of
     * every segment that was chosen before.
     *
     * @return false where the tables are asked too.
     */
    public boolean goesByCandidates() {
        return choice.goesByCandidates() && !isScarce;
    }

    /** Forgets the segments that were placed since {@link #beginExtent}; the existing ones still count. */
    public void startAgain() {
        spread.clear(request.pool(), areNodesApart);
        for (int i = 0; i < request.existingCount(); i++) {
            spread.add(request.existing(i));
        }
        allowed.startAgain();
        lastPosition = RowTable.NONE;
        lastGroup = NO_GROUP;
        exhausted = 0;
        lowestLevel = strictLevel();
    }

    /**
     * The level at which strict spread keeps the next segment apart from the others: the largest of which the pool has a domain
     * without a segment. Where a zone is preferred, zones may be shared.
     */
    private int strictLevel() {
        int level = TopologyOrder.NODE;
        if (request.strictSpread()) {
            level = levelApart();
            while (level > TopologyOrder.NODE && spread.domains(level) == order.domains(request.pool(), level)) {
                level--;
            }
        }
        return level;
    }

    /**
     * Chooses the chunks of all segments of the extent that was begun: by the short way of {@link PlainExtent} where that goes, else by {@link #next}.
     *
     * @param start index in the target of the first one.
     * @return false where no chunk is left for one of them.
     */
    public boolean chooseExtent(final PlacedSegments target, final int start) {
        if (!isScarce && choice.isPlain() && request.namesNothing() && plain.choose(request, target, start)) {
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
     * @return row in the chunk table, or {@link RowTable#NONE} if no chunk is left.
     */
    public int next() {
        if (lastPosition != RowTable.NONE) {
            spread.add(order.chunk(lastPosition), lastPosition);
        }
        final int level = strictLevel();
        if (level != lowestLevel) {
            // What had nothing so far may have something at the next level.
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
            forgetSteps();
            position = nextPreferred(scope);
        }
        if (position == RowTable.NONE && isFormerPlaceFeasible()) {
            position = order.position(request.formerPlace());
        }
        return chosen(position);
    }

    /** Places the next segment on a chunk that {@link MoveChoice} has found, at a level of the spread. */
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

    /** Whether the segment goes to the preferred chunk, now or when that has a slot. */
    private boolean isRenewedInPlace(final int scope) {
        final int chunk = choice.preferred();
        return chunk != RowTable.NONE
                && takes(chunk)
                && (request.waitsForPreferred()
                        || !request.takesSlot()
                        || index.slots().of(chunk) > 0)
                && isBestSpread(chunk, scope);
    }

    boolean takes(final int chunk) {
        final int tier = SpaceClass.tier(request.spaceClass());
        return ChunkFilter.beforeSpace(chunks, chunk, request.pool(), tier) == ChunkFilter.NONE && isFeasible(chunk);
    }

    /** Whether no chunk that could take the segment stands in a better step of the spread. */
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

    /** What is only moved would rather wait than stand on a fuller chunk. */
    private boolean waitsForSlot() {
        return lacksSlot() && !request.protects();
    }

    /** On one of the nodes that every further extent needs, if there is one without a segment; the preferred chunk comes first. */
    private int nextCritical() {
        if (!isScarce) {
            return RowTable.NONE;
        }
        final int left = request.width() - spread.count();
        if (lastPosition == RowTable.NONE && critical.find(spread) >= left && allowed.confineTo(critical)) {
            isScarce = false;
            return RowTable.NONE;
        }
        if (choice.preferred() != RowTable.NONE && critical.count() < left) {
            return RowTable.NONE;
        }
        int position = RowTable.NONE;
        while (critical.count() > 0 && position == RowTable.NONE) {
            final int start = critical.start(0);
            allowed.only(start, critical.end(start));
            forgetSteps();
            for (int group = 0; group < GROUPS && position == RowTable.NONE; group++) {
                position = chooseIn(PlacementTrace.SCOPE_CRITICAL, group);
            }
            critical.drop(0);
        }
        allowed.all();
        forgetSteps();
        return position;
    }

    private void forgetSteps() {
        exhausted = 0;
        lastGroup = NO_GROUP;
    }

    private boolean isFormerPlaceFeasible() {
        final int chunk = request.formerPlace();
        return chunk != RowTable.NONE
                && index.isEligible(chunk)
                && spread.isSeparate(chunk)
                && limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects())
                && !lacksSlot()
                && choice.hasSlot(chunk);
    }

    /** The position of a chunk of one group, or {@link RowTable#NONE}. */
    private int choose(final int scope, final int group) {
        if ((exhausted & 1 << (scope * GROUPS + group)) != 0) {
            return RowTable.NONE;
        }
        if (request.preferredZone() != RowTable.NONE) {
            allowed.confine(scope);
        }
        return chooseIn(scope, group);
    }

    /** Of what is allowed. */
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
            region.ready();
            if (choice.isTraced()) {
                trace.onStep(scope, group, spread.level(), region.weigh());
            }
            final int position = choice.draw(view, belowHighWater);
            if (position != RowTable.NONE) {
                lastGroup = skipsSteps() ? groupOfScope : NO_GROUP;
                return position;
            }
        } while (!choice.lacksSlot() && isNextStep(view));
        exhausted |= skipsSteps() ? 1 << groupOfScope : 0;
        lastGroup = NO_GROUP;
        return RowTable.NONE;
    }

    /** Goes on to the next step, if there is one. Another group may have been looked at since the first. */
    private boolean isNextStep(final int view) {
        whole.open(view);
        return spread.next(whole, lowestLevel);
    }

    private boolean isNothingAllowed(final int view) {
        whole.open(view);
        return whole.weigh() == 0;
    }

    /**
     * Whether steps are left out of which it is known that they have nothing. Not where draws fail, which would leave out draws
     * too; and whoever explains a choice wants to be told them all.
     */
    private boolean skipsSteps() {
        return !choice.isOversize() && !choice.isTraced();
    }

    private int chooseTight(final int scope) {
        lastGroup = NO_GROUP;
        spread.first(whole);
        do {
            final int position = choice.roomiest();
            trace.onStep(scope, PlacementTrace.GROUP_TIGHT, spread.level(), position == RowTable.NONE ? 0 : 1);
            if (position != RowTable.NONE) {
                return position;
            }
        } while (!choice.lacksSlot() && spread.next(whole, lowestLevel));
        return RowTable.NONE;
    }

    /** Whether nothing but slots was missing, where no chunk was found: true if it is worth while to wait for one. */
    public boolean lacksSlot() {
        return choice.fullCount() > 0;
    }

    /** {@return how many chunks are known that lacked but a slot} */
    public int fullCount() {
        return choice.fullCount();
    }

    /**
     * A chunk that lacked but a slot.
     *
     * @param i from 0.
     * @return its row.
     */
    public int full(final int i) {
        return choice.full(i);
    }

    /** {@return how a chunk of a region is chosen, for whoever explains a choice} */
    public RegionChoice choice() {
        return choice;
    }

    /** {@return position in the order of the chunk that {@link #next} chose last, until the topology changes} */
    public int position() {
        return lastPosition;
    }

    /** Id of a chunk that was chosen. */
    public int id(final int position) {
        return order.id(position);
    }

    /** Has the end of an item told. */
    public void endItem(final ResultCode result, final Reason reason, final long expected, final long found) {
        trace.onItem(result, reason, expected, found);
    }

    /** {@return level of {@link TopologyOrder} below which the last segment was not put together with others; strict spread raises it} */
    public int lowestLevel() {
        return lowestLevel;
    }

    /**
     * Segments of the extent at hand that had to stand alone in a domain of the {@link #lowestLevel}, when the last one was
     * asked for.
     *
     * @return all of the extent, or as many as the pool has such domains.
     */
    public int segmentsApart() {
        if (lowestLevel == TopologyOrder.NODE) {
            return request.segments();
        }
        final int unused = order.domains(request.pool(), lowestLevel) - spread.domains(lowestLevel);
        return Math.min(request.segments(), spread.count() - request.existingCount() + unused);
    }

    /** The hard rules, for a chunk that takes new segments: true if the next segment may stand there. */
    public boolean isFeasible(final int chunk) {
        return isSeparable(chunk)
                && isSpreadEnough(chunk)
                && limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects());
    }

    /** All that may be used beside the segments placed so far, whatever its space; the next choice starts anew. */
    Region separable() {
        return apartAt(TopologyOrder.NODE);
    }

    /** Of these what stands as far from them as strict spread wants. */
    Region spreadEnough() {
        return apartAt(lowestLevel);
    }

    private Region apartAt(final int level) {
        lastGroup = NO_GROUP;
        spread.separate(whole, level);
        return region;
    }

    /** Ends a command: what was looked up for its items is not followed any more. */
    public void end() {
        index.rooms().close();
    }

    private boolean isSeparable(final int chunk) {
        return !request.isExcluded(chunk) && spread.isSeparate(chunk);
    }

    /** Whether a chunk stands as far from the segments placed before the last as strict spread wants. */
    private boolean isSpreadEnough(final int chunk) {
        return lowestLevel == TopologyOrder.NODE || spread.isAlone(chunk, lowestLevel);
    }
}
