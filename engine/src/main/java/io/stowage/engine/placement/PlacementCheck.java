package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.ChunkFilter;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Decides whether the chunks reserved in advance for an extent are still a good placement. They are rejected if they
 * break a hard rule, or if {@link Placement}, given the other segments, would prefer another chunk for one of them.
 * What placement decides by load and chance is not reviewed. Changes no state.
 */
public final class PlacementCheck {
    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;

    /** The result of the search for a better chunk: a better one, the segment's own chunk, or no candidate. */
    private enum Found {
        BETTER,
        ITSELF,
        NOTHING
    }

    private final Tables tables;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final Region whole;
    private final Region region;
    private final AllowedRegion allowed;
    private final Spread spread;
    private final CriticalNodes critical;
    private final DomainLimit survival;
    private final SpreadGuard guard;
    private final DomainCounts inDomains;
    private final LocalChunks localChunks;
    private final Load load;

    private PlacementRequest request = new PlacementRequest();
    private int tier;
    private boolean areNodesApart;
    private int criticalCount;
    private int localNode;
    private boolean needsLocalSegment;

    /** The most segments in a domain that placement gives a new extent now under the survival rule, or 0 if it varies. */
    private int perDomain;

    public PlacementCheck(final Tables tables, final CandidateIndex index) {
        this.tables = tables;
        this.index = index;
        chunks = tables.chunks;
        limits = tables.limits;
        order = index.order();
        whole = new Region(tables.cluster, index);
        region = new Region(tables.cluster, index);
        survival = new DomainLimit(tables, index);
        inDomains = new DomainCounts(chunks, order);
        allowed = new AllowedRegion(tables, order, whole, survival);
        spread = new Spread(tables, order, region);
        guard = new SpreadGuard(tables, index, spread);
        allowed.obey(guard);
        critical = new CriticalNodes(tables, index);
        localChunks = new LocalChunks(tables, index);
        load = new Load(tables, index);
    }

    /**
     * Prepares to check the placements of one request for new extents.
     *
     * @param localNodeId the node that should have a segment; 0 for none.
     */
    public void begin(final PlacementRequest newRequest, final long localNodeId) {
        request = newRequest;
        index.prepare();
        tier = SpaceClass.tier(newRequest.spaceClass());
        areNodesApart = tables.config.value(Setting.MIN_SPREAD) != 0;
        load.begin(newRequest);
        survival.begin(newRequest);
        guard.begin(newRequest);
        allowed.begin(newRequest);
        critical.begin(newRequest, areNodesApart ? TopologyOrder.NODE : CriticalNodes.CHUNKS);
        criticalCount = newRequest.width() > 1 ? critical.find(spread) : 0;
        localNode = localChunks.node(localNodeId);
        needsLocalSegment = getsFirstSegment(localChunks.emptiest(newRequest, localNode));
        if (survival.applies()) {
            beginSurvival(localChunks.emptiest(newRequest, localNode));
        }
    }

    /** Decides the rule's limit as for a new extent, and checks whether that could still begin on the local chunk. */
    private void beginSurvival(final int local) {
        survival.critical().forget();
        survival.beginExtent();
        survival.startAgain();
        allowed.all();
        needsLocalSegment &= local != RowTable.NONE && whole.contains(order.position(local));
        perDomain = 0;
        if (survival.isPacked()) {
            perDomain = survival.perDomain();
            critical.fitAtMost(survival.critical().fitting());
            survival.endPacking();
        }
    }

    /**
     * Returns a positive hash of the state that {@link #accepts} depends on, whatever the preferred zone and local
     * node. Scans every chunk of the pool.
     */
    public int fingerprint() {
        long hash = mix(mix(tables.cluster.topologyVersion(), areNodesApart) + tables.safety.current(), true);
        if (survival.applies()) {
            hash = mix(mix(mix(hash + survival.level(), true) + survival.limit(), true) + perDomain, true);
        }
        for (int position = order.poolStart(request.pool()); position < order.poolEnd(request.pool()); position++) {
            final int chunk = order.chunk(position);
            hash = mix(hash + order.id(position), isUsable(chunk));
            hash = mix(hash, isAboveHighWater(chunk));
            hash = mix(hash, isCandidate(position, true));
            hash = mix(hash + (hasSpaceOnlyForSegment(position) ? 1 : 0), isCandidate(position, false));
            hash = mix(mix(hash, isCritical(position)), mayHaveBeenCritical(position));
            hash = mix(hash + tables.disks.score(chunk), load.allowsLocality(chunk));
        }
        return Math.max(1, (int) (hash >>> (Integer.SIZE + 1)));
    }

    private boolean hasSpaceOnlyForSegment(final int position) {
        final int limitSet = CandidateView.limitSet(request.spaceClass(), false);
        return index.views().nearlyFull().value(limitSet, position) >= request.segmentBytes();
    }

    private static long mix(final long hash, final boolean bit) {
        return (Long.rotateLeft(hash, 23) + (bit ? 2 : 1)) * MIXER;
    }

    /**
     * Returns whether the chunks reserved in advance for an extent still meet the placement rules, and placement would
     * prefer no others except by load or chance.
     *
     * @param placement the chunk row of each segment, or {@link RowTable#NONE} for an unknown chunk.
     */
    public boolean accepts(final int[] placement) {
        boolean hasLocalSegment = false;
        spread.clear(request.pool(), areNodesApart);
        for (int i = 0; i < request.width(); i++) {
            final int chunk = placement[i];
            if (chunk == RowTable.NONE || !isUsable(chunk) || !spread.isSeparate(chunk)) {
                return false;
            }
            spread.add(chunk);
            hasLocalSegment |= chunks.node(chunk) == localNode;
        }
        if (survival.applies() && countInDomains(placement) > survival.limit()) {
            return false;
        }
        for (int i = 0; i < request.width(); i++) {
            if (hasBetterChunk(placement, i)) {
                return false;
            }
        }
        return hasLocalSegment || !needsLocalSegment;
    }

    /** Counts the segments in each domain of the survival rule, and returns the largest count. */
    private int countInDomains(final int[] placement) {
        inDomains.clear(request.pool(), survival.level());
        for (int i = 0; i < request.width(); i++) {
            inDomains.add(placement[i]);
        }
        return inDomains.largest();
    }

    /**
     * Returns how many segments another domain of the survival rule may hold at most after it has taken the one at
     * {@code from}. That is 0 if the segment may have been due in its domain, so that placement had no choice.
     */
    private int limitElsewhere(final int from) {
        if (inDomains.at(from) > perDomain) {
            return survival.limit();
        }
        final int start = order.start(from, survival.level());
        return critical.mayHaveBeenCritical(start, order.end(start, survival.level()), perDomain) ? 0 : perDomain;
    }

    /** Returns whether the survival rule lets a segment move between two positions. */
    private boolean mayMove(final int from, final int to, final int limitElsewhere) {
        return !survival.applies()
                || order.start(from, survival.level()) == order.start(to, survival.level())
                || inDomains.at(to) < limitElsewhere;
    }

    private boolean isUsable(final int chunk) {
        return ChunkFilter.beforeSpace(chunks, chunk, request.pool(), tier) == ChunkFilter.NONE
                && limits.fits(chunk, request.spaceClass(), 0, false);
    }

    private boolean getsFirstSegment(final int local) {
        return local != RowTable.NONE
                && isCandidate(order.position(local), true)
                && load.allowsLocality(local)
                && (criticalCount < request.width() || isCritical(order.position(local)))
                && (request.width() > 1
                        || request.preferredZone() == RowTable.NONE
                        || request.preferredZone() == tables.nodes.zone(localNode));
    }

    private boolean hasBetterChunk(final int[] placement, final int segment) {
        final int chunk = placement[segment];
        spread.clear(request.pool(), areNodesApart);
        for (int i = 0; i < request.width(); i++) {
            if (i != segment) {
                spread.add(placement[i]);
            }
        }
        if (!guard.accepts(chunk)) {
            return isGuardUnhindered();
        }
        // The local segment is placed first, and the others adapt to it. So is its substitute if the local node is too
        // full, even though the segments on critical hosts cannot adapt.
        final boolean isPlacedFirst = isLocalSegment(placement, segment)
                || (segment == 0 && localNode != RowTable.NONE && usesCriticalHost(placement));
        if (isPlacedFirst && request.width() > 1 && !isAvoided(chunk) && !isAboveHighWater(chunk)) {
            return false;
        }
        final Found found = searchZones(chunk, true);
        return (found == Found.NOTHING ? searchZones(chunk, false) : found) == Found.BETTER;
    }

    /** Returns whether no hard rule can forbid the guard's places, so that a new placement would be safer. */
    private boolean isGuardUnhindered() {
        return !request.strictSpread() && (!survival.applies() || survival.limit() <= survival.tolerance());
    }

    /** If segments may share a node, several can be on the local one. Only one is there for locality. */
    private boolean isLocalSegment(final int[] placement, final int segment) {
        if (tables.cluster.level() >= FeatureLevel.V0_7) {
            for (int earlier = 0; earlier < segment; earlier++) {
                if (chunks.node(placement[earlier]) == localNode) {
                    return false;
                }
            }
        }
        return chunks.node(placement[segment]) == localNode;
    }

    private boolean usesCriticalHost(final int[] placement) {
        for (int i = 0; i < request.width(); i++) {
            if (mayHaveBeenCritical(order.position(placement[i]))) {
                return true;
            }
        }
        return false;
    }

    private Found searchZones(final int chunk, final boolean belowHighWater) {
        if (request.preferredZone() != RowTable.NONE) {
            allowed.confine(allowed.scope(spread, RowTable.NONE));
            final Found found = searchSteps(chunk, belowHighWater);
            if (found != Found.NOTHING) {
                return found;
            }
        }
        allowed.all();
        return searchSteps(chunk, belowHighWater);
    }

    /**
     * Searches for a chunk that placement would prefer to this one, starting with the widest failure domain separation
     * and relaxing it until the chunk itself or an alternative qualifies. If {@code belowHighWater}, only chunks below
     * the high-water mark qualify.
     */
    private Found searchSteps(final int chunk, final boolean belowHighWater) {
        final int position = order.position(chunk);
        final boolean isInGroup = !belowHighWater || !isAboveHighWater(chunk);
        whole.open(CandidateView.view(request.spaceClass(), false, belowHighWater));
        final int lowestLevel = lowestLevel(chunk);
        spread.first(whole);
        do {
            final boolean isOwnStep = isInGroup && region.contains(position);
            if ((!isOwnStep || isAvoided(chunk))
                    && hasAlternative(position, belowHighWater, isOwnStep ? tables.disks.score(chunk) : 0)) {
                return Found.BETTER;
            }
            if (isOwnStep) {
                return Found.ITSELF;
            }
        } while (spread.next(whole, lowestLevel));
        return Found.NOTHING;
    }

    /** With strict spread, no chunk is better if the segment would share a domain of a level at which it is alone now. */
    private int lowestLevel(final int chunk) {
        int level = request.strictSpread() ? TopologyOrder.ZONE : TopologyOrder.NODE;
        while (level > TopologyOrder.NODE && !spread.isAlone(chunk, level)) {
            level--;
        }
        return level;
    }

    /**
     * Returns whether the current region has a chunk that could take the segment now at {@code position}, and whose
     * disk health score exceeds {@code aboveScore}. If placement may have been forced to use the segment's host to
     * avoid stranding free space, only chunks on that host count.
     */
    private boolean hasAlternative(final int position, final boolean belowHighWater, final int aboveScore) {
        if (region.weigh() == 0) {
            return false;
        }
        final boolean keepsHost = mayHaveBeenCritical(position);
        final int limitElsewhere = survival.applies() ? limitElsewhere(position) : 0;
        for (int at = region.first(); at != RowTable.NONE; at = region.next(at)) {
            if (isCandidate(at, belowHighWater)
                    && tables.disks.score(order.chunk(at)) > aboveScore
                    && mayMove(position, at, limitElsewhere)
                    && (!keepsHost || isSameHost(at, position))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether placement avoids the chunk: its disk is failing (health score 0), or it is both degraded and on
     * the node where the volume is attached.
     */
    private boolean isAvoided(final int chunk) {
        return tables.disks.score(chunk) == 0 || (chunks.node(chunk) == localNode && tables.disks.isDegraded(chunk));
    }

    private boolean isAboveHighWater(final int chunk) {
        return !limits.staysBelowHighWater(chunk, tier, 0);
    }

    /**
     * Returns whether the chunk is eligible and has space for both a whole extent and the segment, which may be larger.
     * If {@code belowHighWater}, it must also stay below the high-water mark.
     */
    private boolean isCandidate(final int position, final boolean belowHighWater) {
        final int chunk = order.chunk(position);
        return index.views().contains(CandidateView.view(request.spaceClass(), false, belowHighWater), position)
                && limits.fits(chunk, request.spaceClass(), request.segmentBytes(), false)
                && (!belowHighWater || limits.staysBelowHighWater(chunk, tier, request.segmentBytes()));
    }

    /**
     * Returns whether two topology positions are on the same node or, if segments may share a node, are the same chunk.
     */
    private boolean isSameHost(final int position, final int other) {
        return areNodesApart
                ? chunks.node(order.chunk(position)) == chunks.node(order.chunk(other))
                : position == other;
    }

    private boolean mayHaveBeenCritical(final int position) {
        return request.width() > 1 && critical.mayHaveBeenCritical(position);
    }

    private boolean isCritical(final int position) {
        for (int i = 0; i < criticalCount; i++) {
            if (position >= critical.start(i) && position < critical.end(critical.start(i))) {
                return true;
            }
        }
        return false;
    }
}
