package io.stowage.engine.placement;

import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Keeps a segment out of a failure domain whose loss would then destroy the extent, as long as the extent's remaining
 * segments fit elsewhere. It guards the largest kind of domain for which they do, and comes before all preferences.
 * Unlike the survival rule ({@link DomainLimit}), it never refuses a request. It applies from feature level 9.
 *
 * <p>An unlocated node could be in any zone or rack. At those levels it is closed too, and a segment that it already
 * holds counts against every domain.
 *
 * <p>It searches for free space only once a domain holds as many segments as the extent can lose, which few placements
 * reach. {@code io.stowage.model.placement.SpreadGuardRules} is the reference model.
 */
public final class SpreadGuard {
    /** The {@link #level} while no domain is closed to the next segment. */
    public static final int OPEN = -1;

    private static final int LEVELS = TopologyOrder.ZONE + 1;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final TopologyOrder order;
    private final IndexedPlaces places;

    /** The segments per domain, by level. A level is brought up to date only when it is needed. */
    private final DomainCounts[] counts = new DomainCounts[LEVELS];

    private final int[] countedSegments = new int[LEVELS];
    private final Spread spread;
    private PlacementRequest request = new PlacementRequest();
    private int tolerance;

    /** A bit for each level that has enough domains to protect the request's extents. */
    private int possibleLevels;

    private int level = OPEN;

    /** The segments that close a domain of the {@link #level}. */
    private int limit;

    /** Creates the guard. The caller keeps the extent's segments in {@code spread}, the existing ones first. */
    SpreadGuard(final Tables tables, final CandidateIndex index, final Spread spread) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        nodes = tables.nodes;
        order = index.order();
        this.spread = spread;
        places = new IndexedPlaces(tables, index, spread);
        for (int at = 0; at < LEVELS; at++) {
            counts[at] = new DomainCounts(chunks, order);
        }
    }

    /** Starts a request. */
    void begin(final PlacementRequest newRequest) {
        request = newRequest;
        possibleLevels = 0;
        tolerance = newRequest.width() - newRequest.dataSegments();
        // Any one replica suffices, so a rebuild first parts the last two. Lost shards are assumed to be rebuilt.
        for (int i = 0; i < newRequest.existingCount() && newRequest.dataSegments() == 1; i++) {
            tolerance -= isLost(newRequest.existing(i)) ? 1 : 0;
        }
        if (cluster.level() >= FeatureLevel.V0_9 && tolerance > 0) {
            for (int at = TopologyOrder.BRICK; at < LEVELS; at++) {
                possibleLevels |= hasEnoughDomains(at) ? 1 << at : 0;
            }
            possibleLevels |= RebuildHeadroom.nodesApart(config) ? 0 : 1 << TopologyOrder.NODE;
        }
        startAgain();
    }

    private boolean hasEnoughDomains(final int at) {
        return order.domains(request.pool(), at) * tolerance >= tolerance + request.dataSegments()
                && (request.preferredZone() == RowTable.NONE || holdsPreferredShare(at));
    }

    /** A preferred zone is a deliberate choice. It keeps its share even if that does not fit within the tolerance. */
    private boolean holdsPreferredShare(final int at) {
        final int start = order.startOfZone(request.pool(), request.preferredZone());
        final int end = order.endOfZone(request.pool(), request.preferredZone());
        int missing = start == end ? 0 : PlacementRequest.shareOfZone(request.width());
        for (int domain = start; domain < end && missing > 0; domain = order.end(domain, at)) {
            missing -= tolerance;
        }
        return missing <= 0;
    }

    /** Returns whether the request's extents can be guarded at a higher {@link TopologyOrder} level than this one. */
    boolean mayCloseAbove(final int at) {
        return possibleLevels >> (at + 1) != 0;
    }

    /** Forgets the segments counted so far. Returns whether a domain was closed. */
    boolean startAgain() {
        for (int at = 0; at < LEVELS; at++) {
            countedSegments[at] = 0;
        }
        final boolean wasClosed = level != OPEN;
        level = OPEN;
        return wasClosed;
    }

    /** Decides which domains are closed to the next segment. Returns whether any is, or was for the previous one. */
    boolean decide() {
        final boolean wasClosed = level != OPEN;
        decideFrom(TopologyOrder.ZONE, RowTable.NONE);
        return wasClosed || level != OPEN;
    }

    /**
     * Decides the same for the last segment of an extent, and returns whether it may stay on the chunk where its space
     * is reserved.
     */
    boolean accepts(final int chunk) {
        startAgain();
        decideFrom(TopologyOrder.ZONE, order.position(chunk));
        return allows(order.position(chunk));
    }

    /** Falls back to a smaller kind of domain, because a hard rule forbids the places that were found. */
    void relax() {
        decideFrom(level - 1, RowTable.NONE);
    }

    private void decideFrom(final int highest, final int reservedPosition) {
        level = OPEN;
        for (int at = highest; at >= TopologyOrder.NODE; at--) {
            if ((possibleLevels & 1 << at) == 0) {
                continue;
            }
            limit = closesUnlocated(at) ? Math.max(1, tolerance - unlocatedSegments()) : tolerance;
            if (count(at).largest() < limit && !closesUnlocated(at)) {
                return;
            }
            if ((reservedPosition != RowTable.NONE && allows(reservedPosition, at))
                    || places.suffice(request, at, counts[at], limit, closesUnlocated(at))) {
                level = at;
                return;
            }
        }
    }

    private boolean closesUnlocated(final int at) {
        return at >= TopologyOrder.RACK && order.unlocatedRanges() > 0;
    }

    private int unlocatedSegments() {
        int segments = 0;
        for (int i = 0; i < spread.count(); i++) {
            segments += isUnlocated(spread.chunk(i)) && !isLost(spread.chunk(i)) ? 1 : 0;
        }
        return segments;
    }

    private boolean isUnlocated(final int chunk) {
        return nodes.isUnlocated(chunks.node(chunk));
    }

    private DomainCounts count(final int at) {
        if (countedSegments[at] == 0) {
            counts[at].clear(request.pool(), at);
        }
        for (; countedSegments[at] < spread.count(); countedSegments[at]++) {
            final int chunk = spread.chunk(countedSegments[at]);
            final boolean isIntact = countedSegments[at] >= request.existingCount() || !isLost(chunk);
            if (isIntact && !(closesUnlocated(at) && isUnlocated(chunk))) {
                counts[at].add(chunk);
            }
        }
        return counts[at];
    }

    private boolean isLost(final int chunk) {
        return chunks.health(chunk) == Health.LOST.value();
    }

    /** Returns whether the next segment may go to a position. */
    boolean allows(final int position) {
        return level == OPEN || allows(position, level);
    }

    private boolean allows(final int position, final int at) {
        return counts[at].at(position) < limit && !(closesUnlocated(at) && order.isUnlocated(position));
    }

    /** Removes the closed domains from a region. */
    void restrict(final Region region) {
        if (level != OPEN) {
            counts[level].excludeFull(region, limit);
        }
        if (closesUnlocated(level)) {
            region.excludeUnlocated(order);
        }
    }

    /** {@return the {@link TopologyOrder} level of the domains that are closed to the segment, or {@link #OPEN}} */
    public int level() {
        return level;
    }
}
