package io.stowage.engine.explain;

import io.stowage.codecs.Health;
import io.stowage.engine.candidate.ChunkFilter;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.explain.Explanation.Lack;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.CopyDirection;
import io.stowage.engine.state.CopyLimit;
import io.stowage.engine.state.NodeCopyLimits;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Scans all chunks for an explanation: counts those that pass each {@link ChunkFilter}, and the nodes, racks and zones
 * of the final candidates.
 */
final class CandidateScan {
    private final ConfigTable config;
    private final NodeHealthTable paths;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final NodeCopyLimits nodeLimits;
    private final Placement placement;
    private final HeadroomMeasure headroom;
    private final TopologyNames names;

    CandidateScan(
            final Tables tables, final Placement placement, final HeadroomMeasure headroom, final TopologyNames names) {
        config = tables.config;
        chunks = tables.chunks;
        paths = tables.nodeHealth;
        nodes = tables.nodes;
        space = tables.chunkSpace;
        limits = tables.limits;
        nodeLimits = tables.copyLimits;
        this.placement = placement;
        this.headroom = headroom;
        this.names = names;
    }

    Explanation.Funnel funnel(final int pool, final int spaceClass, final long bytes, final boolean protects) {
        final int tier = SpaceClass.tier(spaceClass);
        int largest = RowTable.NONE;
        final int[] left = new int[ChunkFilter.COUNT];
        final int[] lacks = new int[Lack.values().length];
        final List<Explanation.HeldBack> heldBack = new ArrayList<>();
        final BitSet nodesLeft = new BitSet();
        final BitSet racksLeft = new BitSet();
        final BitSet zonesLeft = new BitSet();
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (!chunks.isUsed(chunk)) {
                continue;
            }
            final ChunkFilter stop = stoppedBy(chunk, pool, spaceClass, bytes, protects);
            stop.countPassed(left);
            if (stop != ChunkFilter.POOL
                    && (largest == RowTable.NONE || space.capacity(chunk, tier) > space.capacity(largest, tier))) {
                largest = chunk;
            }
            if (stop.isStateFilter()) {
                heldBack.add(names.heldBack(chunk));
            }
            if (stop == ChunkFilter.SPACE) {
                lacks[lackOf(chunk, spaceClass, bytes, protects).ordinal()]++;
            } else if (stop == ChunkFilter.NONE) {
                final int node = chunks.node(chunk);
                nodesLeft.set(node);
                racksLeft.set(nodes.rack(node));
                zonesLeft.set(nodes.zone(node));
            }
        }
        return new Explanation.Funnel(
                names.poolOfRow(pool),
                chunks.count(),
                left[ChunkFilter.POOL.ordinal()],
                left[ChunkFilter.IN_USE.ordinal()],
                left[ChunkFilter.HEALTHY.ordinal()],
                left[ChunkFilter.NOT_ISOLATED.ordinal()],
                left[ChunkFilter.TIER.ordinal()],
                left[ChunkFilter.SPACE.ordinal()],
                left[ChunkFilter.SPREAD.ordinal()],
                nodesLeft.cardinality(),
                racksLeft.cardinality(),
                zonesLeft.cardinality(),
                IntStream.of(lacks).boxed().toList(),
                largest == RowTable.NONE ? null : names.place(largest, tier),
                List.copyOf(heldBack));
    }

    private ChunkFilter stoppedBy(
            final int chunk, final int pool, final int spaceClass, final long bytes, final boolean protects) {
        final ChunkFilter stop = ChunkFilter.beforeSpace(chunks, chunk, pool, SpaceClass.tier(spaceClass));
        if (stop != ChunkFilter.NONE) {
            return stop;
        }
        if (!limits.fits(chunk, spaceClass, bytes, protects)) {
            return ChunkFilter.SPACE;
        }
        return placement.isFeasible(chunk) ? ChunkFilter.NONE : ChunkFilter.SPREAD;
    }

    private Lack lackOf(final int chunk, final int spaceClass, final long bytes, final boolean protects) {
        final int tier = SpaceClass.tier(spaceClass);
        if (!limits.fits(chunk, SpaceClass.of(tier, 0, 0), bytes, protects)) {
            return Lack.RESERVE;
        }
        if (SpaceClass.isThin(spaceClass) && !protects && limits.thinFreeBytes(chunk, tier) < bytes) {
            return limits.nominalLimit(chunk, tier) - limits.nominal(chunk, tier) < bytes
                    ? Lack.OVERSUBSCRIPTION
                    : Lack.THIN_WATERMARK;
        }
        return Lack.PRIORITIZED_SHARE;
    }

    /**
     * Returns how many segment copies each responsive chunk in {@code sourceIds} is running, and the limit per chunk.
     * The counts of possible destinations are left as {@code NOT_ASKED}.
     */
    Explanation.Slots slots(final List<Integer> sourceIds) {
        return new Explanation.Slots(
                slotLimit(alive(sourceIds).map(chunks::pool).findFirst().orElse(RowTable.NONE)),
                Explanation.Slots.NOT_ASKED,
                Explanation.Slots.NOT_ASKED,
                alive(sourceIds)
                        .map(chunk -> new Explanation.SourceSlots(chunks.id(chunk), chunks.slots(chunk)))
                        .toList(),
                alive(sourceIds)
                        .map(chunk -> nodeLimit(chunk, CopyDirection.OUT))
                        .max(Comparator.naturalOrder())
                        .orElse(CopyLimit.NONE));
    }

    /**
     * Returns how many segment copies each responsive source chunk is running. Also counts the pool's chunks that could
     * take the segment and run another copy, and those of them with a good network path from a source.
     *
     * @param protects whether the segment may use space that new data must leave free, as in a rebuild or drain.
     */
    Explanation.Slots slots(
            final List<Integer> sourceIds,
            final int pool,
            final int spaceClass,
            final long bytes,
            final boolean protects) {
        final List<Integer> sourceNodes = alive(sourceIds).map(chunks::node).toList();
        int free = 0;
        int reachable = 0;
        CopyLimit heldBackBy = CopyLimit.NONE;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)
                    && chunks.slots(chunk) < slotLimit(pool)
                    && stoppedBy(chunk, pool, spaceClass, bytes, protects) == ChunkFilter.NONE) {
                final int node = chunks.node(chunk);
                final CopyLimit limit = nodeLimit(chunk, CopyDirection.IN);
                if (limit == CopyLimit.NONE) {
                    free++;
                    reachable += sourceNodes.stream().anyMatch(each -> paths.isPathGood(nodes, each, node)) ? 1 : 0;
                } else {
                    heldBackBy = limit;
                }
            }
        }
        return new Explanation.Slots(
                slotLimit(pool), free, reachable, slots(sourceIds).sources(), heldBackBy);
    }

    /** Returns the limit of the chunk's node that refuses the least urgent copies at this moment. */
    private CopyLimit nodeLimit(final int chunk, final CopyDirection direction) {
        return nodeLimits.refusing(chunks.node(chunk), direction, 0);
    }

    private int slotLimit(final int pool) {
        return (int) config.value(Setting.REPOSITION_LIMIT_PER_CHUNK, pool);
    }

    private Stream<Integer> alive(final List<Integer> ids) {
        return ids.stream()
                .map(chunks::findById)
                .filter(chunk -> chunk != RowTable.NONE
                        && (chunks.health(chunk) == Health.HEALTHY.value()
                                || chunks.health(chunk) == Health.WARNING.value()));
    }

    Explanation.Headroom headroom(final int pool, final int spaceClass) {
        final int tier = SpaceClass.tier(spaceClass);
        headroom.measure(pool, tier);
        final int largest = headroom.worst();
        return new Explanation.Headroom(
                headroom.keptBytes() == 0 ? RebuildHeadroom.Level.NONE : headroom.level(),
                headroom.keptBytes(),
                headroom.newBytes(),
                headroom.worstHeldBytes(),
                headroom.worstRebuiltBytes(),
                headroom.worstMissingBytes(),
                largest == RowTable.NONE ? null : names.place(headroom.chunkAt(largest), tier));
    }
}
