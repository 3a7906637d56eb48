package io.stowage.engine.placement;

import io.stowage.codecs.Health;
import io.stowage.engine.candidate.Presence;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Determines whether a request has enough places if each failure domain may hold only some of the extent's segments.
 * A place is a host that can take one. Hosts lie within domains, so the sum over the domains is exact. The search ends
 * as soon as it has found enough.
 */
final class DomainPlaces {
    /** The chunks that count as places. */
    enum Counted {
        /** Those that can take the segment now. */
        NOW,
        /** Also those that could if the outage were over. */
        AFTER_OUTAGE,
        /** All that may offer the tier and are not being removed, whatever their state and free space. */
        TOPOLOGY
    }

    /** What a host has to offer, worst first. */
    private enum Host {
        NOTHING,
        FAILED_WITH_SPACE,
        FULL,
        AWAY_WITH_SPACE,
        READY_WITH_SPACE
    }

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final DomainCounts existing;
    private PlacementRequest request = new PlacementRequest();
    private int level;
    private int tier;
    private boolean areNodesApart;

    /** Creates the search. The caller keeps the request's existing segments in {@code existing}. */
    DomainPlaces(final Tables tables, final TopologyOrder order, final DomainCounts existing) {
        config = tables.config;
        chunks = tables.chunks;
        limits = tables.limits;
        this.order = order;
        this.existing = existing;
    }

    void begin(final PlacementRequest newRequest, final int topologyLevel) {
        request = newRequest;
        level = topologyLevel;
        tier = SpaceClass.tier(newRequest.spaceClass());
        areNodesApart = RebuildHeadroom.nodesApart(config);
    }

    /** Returns whether all requested segments have a place, with at most {@code limit} segments in a domain. */
    boolean suffice(final int limit, final Counted counted) {
        int missing = request.segments();
        final int end = order.poolEnd(request.pool());
        for (int start = order.poolStart(request.pool()); start < end && missing > 0; start = order.end(start, level)) {
            missing -= places(start, limit - existing.at(start), counted);
        }
        return missing <= 0;
    }

    /**
     * Returns a position in the domain that lacks the most places for its {@code limit}, although it has the hosts.
     * Returns {@link RowTable#NONE} if there is no such domain.
     */
    int fullDomain(final int limit) {
        int full = RowTable.NONE;
        int most = 0;
        final int end = order.poolEnd(request.pool());
        for (int start = order.poolStart(request.pool()); start < end; start = order.end(start, level)) {
            final int allowed = limit - existing.at(start);
            final int lacking = places(start, allowed, Counted.TOPOLOGY) - places(start, allowed, Counted.AFTER_OUTAGE);
            if (lacking > most) {
                most = lacking;
                full = start;
            }
        }
        return full;
    }

    /** Returns the places in the domain that begins at {@code start}, up to {@code wanted}. */
    private int places(final int start, final int wanted, final Counted counted) {
        final int domainEnd = order.end(start, level);
        int found = 0;
        int full = 0;
        int failed = 0;
        for (int from = start, to; from < domainEnd && found < wanted; from = to) {
            to = areNodesApart ? order.end(from, TopologyOrder.NODE) : from + 1;
            if (holdsSegment(from)) {
                continue;
            }
            if (counted == Counted.TOPOLOGY) {
                found += mayOfferTier(from, to) ? 1 : 0;
                continue;
            }
            switch (host(from, to)) {
                case READY_WITH_SPACE -> found++;
                case AWAY_WITH_SPACE -> found += counted == Counted.AFTER_OUTAGE ? 1 : 0;
                case FULL -> full++;
                case FAILED_WITH_SPACE -> failed += counted == Counted.AFTER_OUTAGE ? 1 : 0;
                case NOTHING -> {}
            }
        }
        // A failed host counts only in place of a living one that the domain lacks, and never in place of a full one.
        return found + Math.clamp((long) wanted - found - full, 0, failed);
    }

    private boolean holdsSegment(final int hostStart) {
        final int chunk = order.chunk(hostStart);
        for (int i = 0; i < request.existingCount(); i++) {
            final int other = request.existing(i);
            if (areNodesApart ? chunks.node(other) == chunks.node(chunk) : other == chunk) {
                return true;
            }
        }
        return false;
    }

    private boolean mayOfferTier(final int from, final int to) {
        for (int position = from; position < to; position++) {
            final int chunk = order.chunk(position);
            // The tiers of a new chunk are unknown until its first keepalive.
            final boolean mayOffer = chunks.offers(chunk, tier) || chunks.health(chunk) == Health.INITIALIZING.value();
            if (mayOffer && Presence.of(chunks, chunk) != Presence.LEAVING) {
                return true;
            }
        }
        return false;
    }

    private Host host(final int from, final int to) {
        Host best = Host.NOTHING;
        for (int position = from; position < to && best != Host.READY_WITH_SPACE; position++) {
            final Host offered = offerOf(order.chunk(position));
            best = offered.compareTo(best) > 0 ? offered : best;
        }
        return best;
    }

    private Host offerOf(final int chunk) {
        if (!chunks.offers(chunk, tier)) {
            return Host.NOTHING;
        }
        final boolean hasSpace = limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects())
                && (chunk == request.previousChunk() || !request.isExcluded(chunk));
        return switch (Presence.of(chunks, chunk)) {
            case READY -> hasSpace ? Host.READY_WITH_SPACE : Host.FULL;
            case AWAY -> hasSpace ? Host.AWAY_WITH_SPACE : Host.FULL;
            case FAILED -> hasSpace ? Host.FAILED_WITH_SPACE : Host.NOTHING;
            case LEAVING -> Host.NOTHING;
        };
    }
}
