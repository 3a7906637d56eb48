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
 * Maintains the {@link Region} from which the next segment may be chosen: the pool without the excluded chunks,
 * optionally narrowed by the preferred zone or to the critical nodes.
 */
final class AllowedRegion {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final TopologyOrder order;
    private final Region region;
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

    AllowedRegion(final Tables tables, final TopologyOrder order, final Region region) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.order = order;
        this.region = region;
    }

    /** Starts a request, allowing its whole pool except the excluded chunks. */
    void begin(final PlacementRequest newRequest) {
        request = newRequest;
        critical = null;
        all();
    }

    /** Removes any zone or critical-node restriction, before an extent is placed or retried. */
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
     * Restricts placement to the critical nodes, which every extent must use to avoid stranding free space. Called when
     * there are enough for all segments. Returns false if that is impossible: below feature level 4, with a preferred
     * zone or too many nodes to exclude.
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
     * Returns where the next segment should go (preferred zone, preferred chunk, other zones or anywhere) as a
     * {@link PlacementTrace} scope, based on how many segments the preferred zone already has.
     */
    int scope(final Spread spread, final int preferred) {
        final int zone = request.preferredZone();
        if (zone == RowTable.NONE) {
            return PlacementTrace.SCOPE_POOL;
        }
        final int share = PlacementRequest.shareOfZone(request.existingCount() + request.segments());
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

    /** Allows the whole pool, subject to the same exclusions as {@link #only}. */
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
    }

    /**
     * Excludes everything outside the critical nodes. They are unsorted, but fewer than twice an extent's width, so a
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
