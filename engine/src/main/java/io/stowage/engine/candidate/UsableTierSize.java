package io.stowage.engine.candidate;

import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.Tables;

/**
 * Computes how much of a pool's tier its extents can use: the allocated space, plus the free space that other nodes can
 * match. For example, three replicas on nodes of sizes 100, 100 and 20 can use 60.
 *
 * <p>Chunks that are only temporarily unavailable are counted; otherwise a reboot would empty the PERFORMANCE tier. The
 * computation allocates no memory.
 */
public final class UsableTierSize {
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final ConfigTable config;
    private final ExtentWidthTable widths;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final SurvivableSpace survivable;

    // Indexed by position in the topology order.
    private final long[] freeBytes;
    private final boolean[] isCounted;

    /** Free bytes of each host: a node, or a chunk if segments may share a node. */
    private final long[] freeByHost;

    public UsableTierSize(final Tables tables, final CandidateIndex index) {
        chunks = tables.chunks;
        space = tables.chunkSpace;
        config = tables.config;
        widths = tables.extentWidths;
        this.index = index;
        order = index.order();
        survivable = new SurvivableSpace(tables, order, this::unallocatedBytes);
        freeBytes = new long[chunks.capacity()];
        isCounted = new boolean[chunks.capacity()];
        freeByHost = new long[chunks.capacity()];
    }

    /**
     * Returns the usable size of a tier whose raw size is {@code sizeBytes}: {@code allocatedBytes} plus the free space
     * that extents can fill with each segment on a different host. It is reduced if more than the default space is kept
     * for rebuilds. Returns {@code sizeBytes} if the tier has no extents, or too few hosts for any of them. Both
     * arguments exclude lost and draining chunks.
     */
    public long bytes(final int pool, final int tier, final long sizeBytes, final long allocatedBytes) {
        final int hosts = widths.inUse(pool, tier) == 0 ? 0 : measure(pool, tier);
        final int width = widths.widestWithin(pool, tier, hosts);
        if (width == 0) {
            return sizeBytes;
        }
        final long matchedBytes = allocatedBytes
                + Math.min(width * FittingExtents.count(freeByHost, hosts, width), survivableBytes(pool, tier));
        // A difference of fewer bytes than the width is a rounding error.
        final long usableBytes = sizeBytes - matchedBytes < width ? sizeBytes : matchedBytes;
        return Math.min(usableBytes, index.headroom().effectiveSize(pool, tier, width));
    }

    private long survivableBytes(final int pool, final int tier) {
        final long bytes = survivable.applies(pool) ? survivable.bytes(pool, tier) : SurvivableSpace.NO_LAYOUT;
        return bytes == SurvivableSpace.NO_LAYOUT ? Long.MAX_VALUE : bytes;
    }

    private long unallocatedBytes(final int chunk, final int tier) {
        return Math.max(0, space.capacity(chunk, tier) - space.withoutPrefetched(chunk, tier));
    }

    /**
     * Sums the free space of each host into {@code freeByHost}, and returns the number of hosts. Ignores chunks that
     * are lost, draining or without capacity, and counts prefetched placements as free space.
     */
    private int measure(final int pool, final int tier) {
        index.prepare();
        for (int i = order.poolStart(pool); i < order.poolEnd(pool); i++) {
            final int position = order.inRowOrder(i);
            final int chunk = order.chunk(position);
            final long capacity = space.capacity(chunk, tier);
            isCounted[position] =
                    capacity > 0 && chunks.health(chunk) != Health.LOST.value() && !chunks.isRemoving(chunk);
            freeBytes[position] = isCounted[position] ? unallocatedBytes(chunk, tier) : 0;
        }
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        int hosts = 0;
        for (int start = order.poolStart(pool), end; start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            boolean isAnyCounted = false;
            freeByHost[hosts] = 0;
            for (int position = start; position < end; position++) {
                freeByHost[hosts] += freeBytes[position];
                isAnyCounted |= isCounted[position];
            }
            hosts += isAnyCounted ? 1 : 0;
        }
        return hosts;
    }
}
