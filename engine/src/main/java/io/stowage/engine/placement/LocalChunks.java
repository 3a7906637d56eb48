package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** Chooses the chunk for a local replica, on the node where its volume is attached. */
public final class LocalChunks {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final NodeTable nodes;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final ChunkLoads loads;
    private final CandidateIndex index;

    public LocalChunks(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        config = tables.config;
        nodes = tables.nodes;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        disks = tables.disks;
        limits = tables.limits;
        loads = tables.loads;
        this.index = index;
    }

    /**
     * Returns the chunk usage, in parts per million, below which balance leaves replicas on the node where their volume
     * is attached. It exceeds {@code LOCALITY_LOAD_PPM}, the limit for placing them there, so that fluctuating usage
     * does not move them back and forth.
     */
    public static long keptPpm(final ConfigTable config) {
        return config.value(Setting.LOCALITY_LOAD_PPM) + config.value(Setting.BALANCE_START_PPM);
    }

    /**
     * Returns the table row of the node where a request's volume is attached, or {@link RowTable#NONE} if the ID is 0
     * or unknown, or the feature level is below 4.
     */
    public int node(final long id) {
        return id == 0 || cluster.level() < FeatureLevel.V0_4 ? RowTable.NONE : nodes.findById((int) id);
    }

    /** Returns whether any of the request's existing segments is on the node. */
    public boolean hasSegment(final PlacementRequest request, final int node) {
        for (int i = 0; i < request.existingCount(); i++) {
            if (chunks.node(request.existing(i)) == node) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the row of the node's emptiest eligible, non-degraded chunk whose usage, with the new segment and after
     * running moves finish, is at most {@code LOCALITY_LOAD_PPM}. Returns {@link RowTable#NONE} if there is none, or if
     * the node already has a segment of the extent.
     */
    public int emptiest(final PlacementRequest request, final int node) {
        if (node == RowTable.NONE || hasSegment(request, node)) {
            return RowTable.NONE;
        }
        index.prepare();
        final TopologyOrder order = index.order();
        final int tier = SpaceClass.tier(request.spaceClass());
        final int end = order.endOf(request.pool(), node, TopologyOrder.NODE);
        int best = RowTable.NONE;
        double bestFill = Double.MAX_VALUE;
        for (int position = order.startOf(request.pool(), node, TopologyOrder.NODE); position < end; position++) {
            final int chunk = order.chunk(position);
            final long capacity = space.capacity(chunk, tier);
            final long load =
                    loads.of(chunk, tier) + loads.ofSegment(chunk, request.spaceClass(), request.segmentBytes());
            if (takes(request, chunk)
                    && load <= ConfigTable.share(capacity, config.value(Setting.LOCALITY_LOAD_PPM))
                    && (double) load / capacity < bestFill) {
                best = chunk;
                bestFill = (double) load / capacity;
            }
        }
        return best;
    }

    private boolean takes(final PlacementRequest request, final int chunk) {
        return index.isEligible(chunk)
                && !disks.isDegraded(chunk)
                && !request.isExcluded(chunk)
                && limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects());
    }
}
