package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.table.RowTable;

/**
 * The short way for most extents: nothing is named, and each segment finds a chunk below the high-water mark in a zone of its own; in a pool of one zone, in
 * a rack of its own, and so on. It draws just what the steps of the {@link Spread} would, without keeping their books, and leaves all else to them.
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

    /** Chooses all segments, from an index of the target on. False where it cannot: then nothing was drawn. */
    boolean choose(final PlacementRequest request, final PlacedSegments target, final int start) {
        final int pool = request.pool();
        int level = TopologyOrder.ZONE;
        while (level > TopologyOrder.BRICK && order.domains(pool, level) == 1) {
            level--;
        }
        if (order.domains(pool, level) < request.segments()) {
            return false;
        }
        final long drawn = cluster.drawn();
        region.reset(pool, order.poolStart(pool), order.poolEnd(pool));
        region.open(CandidateView.view(request.limitedClass(), request.protects(), true));
        for (int segment = 0; segment < request.segments(); segment++) {
            if (segment > 0) {
                final int before = positions[segment - 1];
                region.excludeApart(order.start(before, level), order.end(before, level));
            }
            region.ready();
            positions[segment] = region.drawLessLoaded(load);
            if (positions[segment] == RowTable.NONE) {
                cluster.undraw(drawn);
                return false;
            }
        }
        // Only now, so that they wait for memory together.
        for (int segment = 0; segment < request.segments(); segment++) {
            target.set(start + segment, order.chunk(positions[segment]), positions[segment]);
        }
        return true;
    }
}
