package io.stowage.engine.placement;

import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.SurvivableSpace;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.placement.DomainPlaces.Counted;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Applies a pool's survival rule ({@code SURVIVE_LOSS_OF}) to one extent, as a limit on its segments in any one failure
 * domain. The extent's <i>tolerance</i> is the number of segments that it can lose. The limit is decided before the
 * first segment is placed:
 *
 * <pre>
 *  new segments                  the tolerance; in an outage that prevents this, the smallest limit that can be met
 *  a rebuild, temporary replica  the smallest limit, from the tolerance on, that can be met
 *  a move                        the tolerance, or the segments in the source's domain if those are more
 * </pre>
 *
 * {@code io.stowage.model.placement.SurvivalRules} is the reference model.
 */
public final class DomainLimit {
    private static final int NO_LIMIT = Limits.MAX_PLACED;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final TopologyOrder order;
    private final DomainCounts existing;
    private final DomainCounts placed;
    private final DomainPlaces places;
    private final CriticalDomains critical;
    private PlacementRequest request = new PlacementRequest();
    private int level = SurvivableSpace.NO_RULE;
    private int tolerance;
    private int limit;
    private boolean isPacked;

    DomainLimit(final Tables tables, final CandidateIndex index) {
        config = tables.config;
        chunks = tables.chunks;
        order = index.order();
        existing = new DomainCounts(chunks, order);
        placed = new DomainCounts(chunks, order);
        places = new DomainPlaces(tables, order, existing);
        critical = new CriticalDomains(tables, index, placed);
    }

    /** Starts a request. If the rule {@link #applies}, call {@link #beginExtent} for each of its extents. */
    void begin(final PlacementRequest newRequest) {
        request = newRequest;
        level = SurvivableSpace.level(config, newRequest.pool());
        isPacked = false;
        if (applies()) {
            places.begin(newRequest, level);
            tolerance = Math.max(0, countExisting(existing) + newRequest.segments() - newRequest.dataSegments());
            limit = tolerance;
            startAgain();
        }
    }

    /** Returns whether the request's pool has the rule. */
    public boolean applies() {
        return level != SurvivableSpace.NO_RULE;
    }

    /** Decides the limit for the next extent. All earlier grants must be in the tables. */
    void beginExtent() {
        isPacked = false;
        if (isMove()) {
            limit = Math.max(tolerance, inSourceDomain());
        } else if (request.restoresRedundancy()) {
            limit = smallestLimit(Math.max(1, tolerance), NO_LIMIT);
        } else if (places.suffice(tolerance, Counted.NOW)) {
            limit = tolerance;
            isPacked = request.isFreelyPlaced();
        } else {
            final boolean yields = !request.strictSpread() && places.suffice(tolerance, Counted.AFTER_OUTAGE);
            limit = yields ? smallestLimit(tolerance + 1, NO_LIMIT) : tolerance;
        }
        if (isPacked) {
            critical.find(request, level, tolerance);
        }
    }

    /** Returns the smallest limit from {@code least} to the extent's width that can be met now, or {@code otherwise}. */
    private int smallestLimit(final int least, final int otherwise) {
        for (int tried = least; tried <= request.width(); tried++) {
            if (places.suffice(tried, Counted.NOW)) {
                return tried;
            }
        }
        return otherwise;
    }

    /**
     * Lowers a move's limit if its source's domain holds more segments than the rule allows, and another domain would
     * end with fewer. Returns whether it did.
     */
    boolean requireImprovement() {
        if (!applies() || inSourceDomain() <= Math.max(1, tolerance)) {
            return false;
        }
        limit = Math.min(limit, smallestLimit(Math.max(1, tolerance), limit));
        return limit < inSourceDomain();
    }

    /** Discards the segments placed since {@link #beginExtent}. */
    void startAgain() {
        countExisting(placed);
        critical.startAgain();
    }

    /** Counts the existing segments and returns their number. For a copy, those on lost chunks protect nothing. */
    private int countExisting(final DomainCounts counts) {
        counts.clear(request.pool(), level);
        int counted = 0;
        for (int i = 0; i < request.existingCount(); i++) {
            final int chunk = request.existing(i);
            if (!(request.protects() || isMove()) || chunks.health(chunk) != Health.LOST.value()) {
                counts.add(chunk);
                counted++;
            }
        }
        return counted;
    }

    /** Counts a segment that was placed at a position. */
    void add(final int position) {
        placed.add(order.chunk(position));
        if (isPacked) {
            critical.onPlaced(position);
        }
    }

    /** Returns whether the rule allows the next segment in the domain of a position. */
    boolean allows(final int position) {
        return !applies() || placed.at(position) < limit;
    }

    /** Removes from a region where the next segment would break the limit, or strand free space. */
    void restrict(final Region region) {
        if (isPacked) {
            critical.restrict(region);
        } else if (applies()) {
            placed.excludeFull(region, limit);
        }
    }

    /** Returns whether {@link CriticalDomains} guides the current extent, in place of {@link CriticalNodes}. */
    boolean isPacked() {
        return isPacked;
    }

    /** Ends that guidance, so that only the limit applies. */
    void endPacking() {
        isPacked = false;
    }

    CriticalDomains critical() {
        return critical;
    }

    /** Returns the preferred zone's share of the segments, reduced to what the rule allows in that zone. */
    int shareOfZone(final int share) {
        if (!applies()) {
            return share;
        }
        final int end = order.endOfZone(request.pool(), request.preferredZone());
        int allowed = 0;
        for (int start = order.startOfZone(request.pool(), request.preferredZone());
                start < end && allowed < share;
                start = order.end(start, level)) {
            allowed += Math.max(1, tolerance);
        }
        return Math.min(share, allowed);
    }

    /**
     * Returns how the rule prevented the extent that was just refused, or {@link Reason#NONE} if it did not.
     * {@link Reason#SPREAD_AWAITED} means that the rule could be met after the outage.
     */
    public Reason obstacle() {
        if (!applies() || places.suffice(limit, Counted.NOW)) {
            return Reason.NONE;
        }
        if (!places.suffice(limit, Counted.TOPOLOGY) && places.suffice(NO_LIMIT, Counted.TOPOLOGY)) {
            return Reason.SURVIVAL_IMPOSSIBLE;
        }
        if (!places.suffice(NO_LIMIT, Counted.NOW)) {
            return Reason.NONE;
        }
        return places.suffice(limit, Counted.AFTER_OUTAGE) ? Reason.SPREAD_AWAITED : Reason.SURVIVAL_DOMAIN_FULL;
    }

    /** Returns the row of a chunk in the domain that most lacks space for the extent, or {@link RowTable#NONE}. */
    public int chunkOfFullDomain() {
        final int position = places.fullDomain(limit);
        return position == RowTable.NONE ? RowTable.NONE : order.chunk(position);
    }

    /** Returns the rule of the request's pool. */
    public SurvivalRule rule() {
        return SurvivalRule.get((short) (level + SurvivalRule.NODE.value()));
    }

    /** Returns the pool's number of failure domains of the rule's kind. */
    public int domains() {
        return order.domains(request.pool(), level);
    }

    /** Returns the number of segments that the extent can lose. */
    public int tolerance() {
        return tolerance;
    }

    /** Returns the most segments that the current extent may have in a domain, including the limit of its packing. */
    public int perDomain() {
        return isPacked ? critical.perDomain() : Math.min(limit, request.width());
    }

    int level() {
        return level;
    }

    int limit() {
        return limit;
    }

    /** Returns the extent's existing segments in the domain of a position. */
    int existingAt(final int position) {
        return existing.at(position);
    }

    private boolean isMove() {
        return request.movedFrom() != RowTable.NONE;
    }

    /** Returns the segments in the domain that a move leaves, including the moved one. */
    private int inSourceDomain() {
        return existing.at(order.position(request.movedFrom())) + 1;
    }
}
