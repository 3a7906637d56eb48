package io.stowage.engine.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Prevents a move off an ineligible chunk from needlessly reducing an extent's spread over failure domains, from
 * feature level 4 on. If the chosen destination reduces the spread, a chunk that does so at fewer levels gets the
 * segment instead. If all such chunks are temporarily unavailable and the source is healthy, the move waits.
 *
 * <p>Only the domains that would preserve the spread are scanned, and only for a move that is about to reduce it.
 */
final class EvacuationSpread {
    /**
     * An extra level above those of {@link TopologyOrder}, which represents the preferred zone's share of the segments.
     */
    private static final int ZONE_SHARE = TopologyOrder.ZONE + 1;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final TopologyOrder order;
    private final Placement placement;
    private final Spread spread;
    private final IntPredicate hasSlot;
    private final Region region;
    private final AllowedRegion allowed;
    private PlacementRequest request = new PlacementRequest();
    private int tier;
    private boolean isAnyAwaited;

    /** Creates the check. The caller fills {@code spread} with the siblings of the segment being moved. */
    EvacuationSpread(
            final Tables tables,
            final CandidateIndex index,
            final Placement placement,
            final Spread spread,
            final IntPredicate hasSlot) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        space = tables.chunkSpace;
        disks = tables.disks;
        limits = tables.limits;
        order = index.order();
        this.placement = placement;
        this.spread = spread;
        this.hasSlot = hasSlot;
        region = new Region(tables.cluster, index);
        allowed = new AllowedRegion(tables, order, region, placement.survival());
    }

    /**
     * Replaces an evacuation's destination if it needlessly reduces the spread over failure domains, from feature level
     * 4 on.
     *
     * @param isZoneShort whether the preferred zone lacks its share without this segment.
     * @return the row of {@code chosen} or of a better chunk, or {@link RowTable#NONE} if the move should wait for a
     *     better chunk that is temporarily unavailable.
     */
    int review(final PlacementRequest newRequest, final int source, final int chosen, final boolean isZoneShort) {
        if (cluster.level() < FeatureLevel.V0_4) {
            return chosen;
        }
        request = newRequest;
        tier = SpaceClass.tier(newRequest.spaceClass());
        int best = chosen;
        for (int level = ZONE_SHARE; level >= TopologyOrder.NODE; level--) {
            final boolean staysInZone = isZoneShort && isInZone(level == ZONE_SHARE ? source : best);
            if (level == ZONE_SHARE
                    ? staysInZone && !isInZone(best)
                    : reducesSpread(best, source, level, staysInZone)) {
                allow(source, best, level, staysInZone);
                final int better = scan(limits.staysBelowHighWater(best, tier, newRequest.segmentBytes()));
                if (better == RowTable.NONE && isAnyAwaited && isSafeToWaitOn(source)) {
                    return RowTable.NONE;
                }
                best = better == RowTable.NONE ? best : better;
            }
        }
        if (best != chosen) {
            placement.beginExtent();
            placement.place(best, TopologyOrder.NODE);
        }
        return best;
    }

    /**
     * Returns whether the chunk's failure domain at a level holds more of the extent's other segments than the source's
     * does. At zone level it is false if {@code staysInZone}, because sharing the preferred zone is intended.
     */
    private boolean reducesSpread(final int chunk, final int source, final int level, final boolean staysInZone) {
        return !(staysInZone && level == TopologyOrder.ZONE) && spread.hasMoreSiblings(chunk, source, level);
    }

    /**
     * Limits the search to chunks that spread the extent as well as {@code source} does at topology level
     * {@code regained}. At other levels they need only match the worse of {@code source} and {@code chunk}, the best
     * destination so far. If {@code staysInZone}, they must be in the preferred zone.
     */
    private void allow(final int source, final int chunk, final int regained, final boolean staysInZone) {
        allowed.begin(request);
        if (staysInZone) {
            allowed.confine(PlacementTrace.SCOPE_PREFERRED_ZONE);
        }
        for (int level = staysInZone ? TopologyOrder.RACK : TopologyOrder.ZONE; level >= TopologyOrder.NODE; level--) {
            spread.excludeWorse(
                    region, level != regained && spread.hasMoreSiblings(chunk, source, level) ? chunk : source, level);
        }
        region.excludeUnlocated(order);
    }

    /**
     * Returns the row of the best allowed, non-degraded chunk that can take the segment, even if it is busy with other
     * copies, or {@code NONE}. Also records whether a temporarily unavailable chunk could take it. If
     * {@code isBelowHighWater}, the chunk must stay below the high-water mark.
     */
    private int scan(final boolean isBelowHighWater) {
        isAnyAwaited = false;
        int best = RowTable.NONE;
        for (int at = region.first(); at != RowTable.NONE; at = region.next(at)) {
            final int chunk = order.chunk(at);
            if (chunks.adminState(chunk) != AdminState.IN_USE.value() || disks.isDegraded(chunk)) {
                continue;
            }
            if (isTemporarilyUnavailable(chunk)) {
                isAnyAwaited |= spread.isSeparate(chunk) && hasSpace(chunk, isBelowHighWater);
            } else if (hasSpace(chunk, isBelowHighWater) && placement.takes(chunk) && isBetter(chunk, best)) {
                best = chunk;
            }
        }
        return best;
    }

    private boolean isTemporarilyUnavailable(final int chunk) {
        final int health = chunks.health(chunk);
        return !isIsolatedForHealth(chunk)
                && (health == Health.DISCONNECTED.value()
                        || health == Health.INITIALIZING.value()
                        || (health == Health.HEALTHY.value() && chunks.isolation(chunk) != 0));
    }

    /**
     * Returns whether the chunk is isolated because of a degraded network (SUBHEALTH), and is not also in maintenance.
     */
    private boolean isIsolatedForHealth(final int chunk) {
        return chunks.isolation(chunk) != 0 && (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) == 0;
    }

    private boolean hasSpace(final int chunk, final boolean isBelowHighWater) {
        final long bytes = request.segmentBytes();
        if (chunks.health(chunk) == Health.INITIALIZING.value()) {
            // Its tiers are unknown until its first keepalive, so use the raw capacity.
            return chunks.rawCapacityBytes(chunk) == 0 || chunks.rawCapacityBytes(chunk) >= bytes;
        }
        return chunks.offers(chunk, tier)
                && limits.fits(chunk, request.limitedClass(), bytes, request.protects())
                && (!isBelowHighWater || limits.staysBelowHighWater(chunk, tier, bytes));
    }

    /**
     * Returns whether {@code chunk} is a better destination than {@code other}: by having a free copy slot, if the move
     * needs one, then by lower usage. True if {@code other} is {@code NONE}.
     */
    private boolean isBetter(final int chunk, final int other) {
        if (other == RowTable.NONE) {
            return true;
        }
        final boolean isFree = hasSlot.test(chunk);
        return (request.takesSlot() && isFree != hasSlot.test(other)) ? isFree : fill(chunk) < fill(other);
    }

    private double fill(final int chunk) {
        return (double) space.allocated(chunk, tier) / space.capacity(chunk, tier);
    }

    /**
     * Returns whether a segment can safely stay on the chunk for a while: it is HEALTHY, is not isolated for a degraded
     * network, and its disk is not failing. A disk counts as failing even if the limit on lowered health scores has
     * left its score unchanged.
     */
    private boolean isSafeToWaitOn(final int chunk) {
        return chunks.health(chunk) == Health.HEALTHY.value()
                && !isIsolatedForHealth(chunk)
                && disks.get(chunk, DiskTable.Field.COMPUTED_PENALTY) < DiskTable.FULL_SCORE;
    }

    private boolean isInZone(final int chunk) {
        return nodes.zone(chunks.node(chunk)) == request.preferredZone();
    }
}
