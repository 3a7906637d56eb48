package io.stowage.engine.placement;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import org.jspecify.annotations.Nullable;

/** What the next segment may be chosen from: of its pool all but the excluded chunks, or what of that the preferred zone suggests. */
final class AllowedRegion {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final TopologyOrder order;
    private final Region region;
    private PlacementRequest request = new PlacementRequest();
    /** Nodes are left out that the extent could do without. */
    private boolean isConfined;

    /** The critical nodes, where all between them is left out. */
    private @Nullable CriticalNodes critical;

    AllowedRegion(final Tables tables, final TopologyOrder order, final Region region) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.order = order;
        this.region = region;
    }

    /** Starts a request, for which the whole pool is allowed. */
    void begin(final PlacementRequest asked) {
        request = asked;
        critical = null;
        all();
    }

    /** Starts an extent, or the same one again. */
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
     * Allows critical nodes alone, where there are enough for all segments: any of them will do then, and what is preferred decides. False where
     * the others cannot be left out: below level 4, beside a preferred zone or very many others.
     */
    boolean confineTo(final CriticalNodes needed) {
        final int others = needed.others();
        if (others > 0 && cluster.level() >= RulesLevel.V0_4) {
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

    /** Allows the whole pool again; false where no more is allowed by that. */
    boolean widen() {
        final boolean isWidened = isConfined;
        if (isWidened) {
            release();
        }
        return isWidened;
    }

    /** Where the next segment should stand by the zone that is preferred: a scope of {@link PlacementTrace}. */
    int scope(final Spread spread, final int preferred) {
        final int zone = request.preferredZone();
        if (zone == RowTable.NONE) {
            return PlacementTrace.SCOPE_POOL;
        }
        final int share = PlacementRequest.shareOfZone(request.existingCount() + request.segments());
        final int elsewhere = request.existingCount() + request.segments() - share;
        final int there = spread.countInZone(zone);
        if (isOutside(preferred, zone) && spread.count() - there < elsewhere) {
            return PlacementTrace.SCOPE_PREFERRED_CHUNK;
        }
        return there < share ? PlacementTrace.SCOPE_PREFERRED_ZONE : PlacementTrace.SCOPE_OTHER_ZONES;
    }

    private boolean isOutside(final int preferred, final int zone) {
        return preferred != RowTable.NONE
                && chunks.pool(preferred) == request.pool()
                && nodes.zone(chunks.node(preferred)) != zone;
    }

    /** Allows what of the pool lies in a scope by the preferred zone. */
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

    /** Allows the whole pool. */
    void all() {
        only(order.poolStart(request.pool()), order.poolEnd(request.pool()));
    }

    /** Allows an interval. */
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

    /** They are in no order, and fewer than twice the segments of an extent. */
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
