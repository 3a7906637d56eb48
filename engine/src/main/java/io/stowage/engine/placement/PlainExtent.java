package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.table.RowTable;

/**
 * The placement fast path, for requests with no excluded, existing or preferred locations. Each segment gets a chunk
 * below the high-water mark in its own zone or, if the pool has only one zone, in its own rack, and so on. It makes the
 * same random draws as the {@link Spread} steps without their bookkeeping, and leaves all other cases to them.
 */
final class PlainExtent {
    private final ClusterTable cluster;
    private final TopologyOrder order;
    private final Region region;
    private final Load load;
    private final int[] positions = new int[Limits.MAX_SEGMENTS_PER_EXTENT];

    PlainExtent(final ClusterTable cluster, final CandidateIndex index, final Load load) {
        this.cluster = cluster;
        this.load = load;
        order = index.order();
        region = new Region(cluster, index);
    }

    /**
     * Chooses all segments and stores them in {@code target} from index {@code start}. If it cannot, it returns false
     * and leaves the random generator unchanged.
     */
    boolean choose(final PlacementRequest request, final PlacedSegments target, final int start) {
        final int pool = request.pool();
        int level = TopologyOrder.ZONE;
        while (level > TopologyOrder.BRICK && order.domains(pool, level) == 1) {
            level--;
        }
        if (order.domains(pool, level) < request.segments()) {
            return false;
        }
        final long drawn = cluster.random();
        region.reset(pool, order.poolStart(pool), order.poolEnd(pool));
        region.open(CandidateView.view(request.limitedClass(), request.protects(), true));
        for (int segment = 0; segment < request.segments(); segment++) {
            if (segment > 0) {
                final int before = positions[segment - 1];
                region.excludeDisjoint(order.start(before, level), order.end(before, level));
            }
            region.prepareDraws();
            positions[segment] = region.drawLessLoaded(load);
            if (positions[segment] == RowTable.NONE) {
                cluster.restoreRandomState(drawn);
                return false;
            }
        }
        // Look up the rows in one loop, so that their cache misses overlap.
        for (int segment = 0; segment < request.segments(); segment++) {
            target.set(start + segment, order.chunk(positions[segment]), positions[segment]);
        }
        return true;
    }
}
