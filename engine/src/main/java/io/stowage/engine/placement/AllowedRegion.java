package io.stowage.engine.placement;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the set of chunks from which the next segment's chunk may be chosen: the pool without the excluded chunks,
 * and without the failure domains that the survival rule forbids.
 * It can be narrowed by zone, or to the nodes that every extent must use to avoid stranding free space.
 */
final class AllowedRegion {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final TopologyOrder order;
    private final Region region;
    private final DomainLimit survival;
    private PlacementRequest request = new PlacementRequest();
    /**
     * Whether placement is currently limited to the critical nodes, which every extent must use to avoid stranding free
     * space.
     */
    private boolean isConfined;

    /**
     * The nodes that every extent must use to avoid stranding free space, while placement is limited to them; otherwise
     * null.
     */
    private @Nullable CriticalNodes critical;

    /** The guard whose closed domains are excluded, or null. */
    private @Nullable SpreadGuard guard;

    AllowedRegion(final Tables tables, final TopologyOrder order, final Region region, final DomainLimit survival) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.order = order;
        this.region = region;
        this.survival = survival;
    }

    /** Also excludes the domains that a guard closes, from the next change of the region on. */
    void obey(final SpreadGuard spreadGuard) {
        guard = spreadGuard;
    }

    /** Starts a request, allowing its whole pool except the excluded chunks. */
    void begin(final PlacementRequest newRequest) {
        request = newRequest;
        critical = null;
        all();
    }

    /** Allows the whole pool again, except the request's excluded chunks, before an extent is placed or retried. */
    void startAgain() {
        if (request.preferredZone() != RowTable.NONE || isConfined) {
            release();
        }
    }

    private void release() {
        critical = null;
        isConfined = false;
        all();
    }

    /**
     * Restricts placement to the {@code needed} nodes, which every extent must use to avoid stranding free space, and
     * returns whether that succeeded. It always succeeds from feature level 4 on, and when no other node has free
     * space. In the remaining cases it fails if a zone is preferred or there are too many nodes to exclude.
     */
    boolean confineTo(final CriticalNodes needed) {
        final int others = needed.others();
        if (others > 0 && cluster.level() >= FeatureLevel.V0_4) {
            critical = needed;
            isConfined = true;
            all();
            return true;
        }
        if (request.preferredZone() != RowTable.NONE
                || others + request.excludedCount() > PlacementRequest.MAX_EXCLUDED) {
            return others == 0;
        }
        for (int i = needed.count(); i < needed.count() + others; i++) {
            region.exclude(needed.start(i), needed.end(needed.start(i)));
        }
        isConfined = others > 0;
        return true;
    }

    /**
     * Allows the whole pool again after {@link #confineTo} restricted placement to some nodes. Returns false if there
     * was no such restriction.
     */
    boolean widen() {
        final boolean isWidened = isConfined;
        if (isWidened) {
            release();
        }
        return isWidened;
    }

    /**
     * Returns where the next segment should go, as a {@link PlacementTrace} scope: anywhere if no zone is preferred,
     * otherwise the preferred zone until it has its share, then the other zones. A preferred chunk outside that zone
     * goes first while the other zones lack their share.
     *
     * @param spread the segments placed so far.
     * @param preferred the preferred chunk's row, or {@code NONE}.
     */
    int scope(final Spread spread, final int preferred) {
        final int zone = request.preferredZone();
        if (zone == RowTable.NONE) {
            return PlacementTrace.SCOPE_POOL;
        }
        final int share = survival.shareOfZone(PlacementRequest.shareOfZone(request.width()));
        final int elsewhere = request.existingCount() + request.segments() - share;
        final int inZone = spread.countInZone(zone);
        if (isOutside(preferred, zone) && spread.count() - inZone < elsewhere) {
            return PlacementTrace.SCOPE_PREFERRED_CHUNK;
        }
        return inZone < share ? PlacementTrace.SCOPE_PREFERRED_ZONE : PlacementTrace.SCOPE_OTHER_ZONES;
    }

    private boolean isOutside(final int preferred, final int zone) {
        return preferred != RowTable.NONE
                && chunks.pool(preferred) == request.pool()
                && nodes.zone(chunks.node(preferred)) != zone;
    }

    /** Restricts the region to a scope: the preferred zone, the other zones, or the whole pool. */
    void confine(final int scope) {
        final int from = order.startOfZone(request.pool(), request.preferredZone());
        final int to = order.endOfZone(request.pool(), request.preferredZone());
        if (scope == PlacementTrace.SCOPE_PREFERRED_ZONE) {
            only(from, to);
        } else {
            all();
            if (scope != PlacementTrace.SCOPE_POOL) {
                region.exclude(from, to);
            }
        }
    }

    /**
     * Allows the whole pool. The request's excluded chunks, and any restriction set by {@link #confineTo}, still apply.
     */
    void all() {
        only(order.poolStart(request.pool()), order.poolEnd(request.pool()));
    }

    /**
     * Limits placement to a range of topology positions. The request's excluded chunks, and any restriction set by
     * {@link #confineTo}, still apply.
     */
    void only(final int from, final int to) {
        region.reset(request.pool(), from, to);
        for (int i = 0; i < request.excludedCount(); i++) {
            if (chunks.pool(request.excluded(i)) == request.pool()) {
                final int position = order.position(request.excluded(i));
                region.exclude(position, position + 1);
            }
        }
        if (critical != null) {
            excludeAllBut(critical);
        }
        survival.restrict(region);
        if (guard != null) {
            guard.restrict(region);
        }
    }

    /**
     * Excludes all chunks outside the {@code needed} nodes from placement. The nodes are unsorted but few, so a
     * quadratic search is cheap.
     */
    private void excludeAllBut(final CriticalNodes needed) {
        int last = 0;
        for (int i = 0; i < needed.count(); i++) {
            int gap = 0;
            for (int other = 0; other < needed.count(); other++) {
                if (needed.start(other) < needed.start(i)) {
                    gap = Math.max(gap, needed.end(needed.start(other)));
                }
            }
            region.exclude(gap, needed.start(i));
            last = Math.max(last, needed.end(needed.start(i)));
        }
        region.exclude(last, order.poolEnd(request.pool()));
    }
}
