package io.stowage.engine.candidate;

import io.stowage.codecs.SurvivalRule;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * Computes how much new data fits in a pool's tier under its survival rule. It scans every chunk of the pool.
 *
 * <p>The chunks of an outage count, because the rule yields to it. Callers therefore take the smaller of this result
 * and what fits on the eligible chunks without the rule.
 */
public final class SurvivableSpace {
    /** The result of {@link #level} for a pool without the rule. */
    public static final int NO_RULE = -1;

    /** The result of {@link #bytes} if the pool's topology cannot protect any layout in use. */
    public static final long NO_LAYOUT = -1;

    /** The result of {@link FreeBytes#of} for a chunk that is to be left out. */
    static final long LEFT_OUT = -1;

    private static final int DEFAULT_REPLICAS = 3;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ExtentWidthTable widths;
    private final LayoutTable layouts;
    private final TopologyOrder order;
    private final FreeBytes freeBytes;
    private final DomainPacking packing;

    /** Supplies the free space of a chunk, whatever its state. */
    @FunctionalInterface
    public interface FreeBytes {
        /** Returns the bytes available to new data, or {@link #LEFT_OUT}. */
        long of(int chunk, int tier);
    }

    public SurvivableSpace(final Tables tables, final TopologyOrder order, final FreeBytes freeBytes) {
        config = tables.config;
        chunks = tables.chunks;
        widths = tables.extentWidths;
        layouts = tables.layouts;
        this.order = order;
        this.freeBytes = freeBytes;
        packing = new DomainPacking(chunks.capacity());
    }

    /** Returns the {@link TopologyOrder} level of the domain whose loss a pool's data must survive, or {@link #NO_RULE}. */
    public static int level(final ConfigTable config, final int pool) {
        return (int) config.value(Setting.SURVIVE_LOSS_OF, pool) - SurvivalRule.NODE.value();
    }

    /** Returns whether a pool has the rule. The other methods require that. */
    public boolean applies(final int pool) {
        return level(config, pool) != NO_RULE;
    }

    /**
     * Returns the bytes that fit with the most demanding layout in use, or {@link #NO_LAYOUT}. Layouts that the topology
     * cannot protect are left out. A tier without data is measured for three replicas or, failing that, two.
     */
    public long bytes(final int pool, final int tier) {
        final long inUse = widths.inUse(pool, tier);
        if (inUse == 0) {
            final long ofThree = bytes(pool, tier, DEFAULT_REPLICAS, DEFAULT_REPLICAS - 1);
            return ofThree == NO_LAYOUT ? bytes(pool, tier, 2, 1) : ofThree;
        }
        long least = NO_LAYOUT;
        for (long left = inUse; left != 0; left &= left - 1) {
            final int width = Long.numberOfTrailingZeros(left);
            final long bytes = bytes(pool, tier, width, layouts.tolerance(pool, tier, width));
            if (bytes != NO_LAYOUT && (least == NO_LAYOUT || bytes < least)) {
                least = bytes;
            }
        }
        return least;
    }

    private long bytes(final int pool, final int tier, final int width, final int tolerance) {
        final long segmentBytes = segmentBytes(config, width - tolerance);
        final long extents = extents(pool, tier, segmentBytes, width, tolerance);
        return packing.canProtect(width, tolerance) ? extents * width * segmentBytes : NO_LAYOUT;
    }

    /** Returns the size of a segment of an extent that has the configured size, and {@code data} data segments. */
    static long segmentBytes(final ConfigTable config, final int data) {
        final long block = config.value(Setting.THIN_BLOCK_BYTES);
        final long extent = config.value(Setting.EXTENT_BYTES);
        return data == 1 ? extent : Math.ceilDiv(Math.ceilDiv(extent, data), block) * block;
    }

    /** Returns how many extents fit if a domain may hold {@code tolerance} of an extent's {@code width} segments. */
    long extents(final int pool, final int tier, final long segmentBytes, final int width, final int tolerance) {
        final int level = level(config, pool);
        packing.clear();
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = order.end(start, level)) {
            final int before = packing.hosts();
            addHosts(start, order.end(start, level), tier, segmentBytes, false, Integer.MAX_VALUE);
            final int lacking = tolerance - (packing.hosts() - before);
            addHosts(start, order.end(start, level), tier, segmentBytes, true, lacking);
            packing.endDomain();
        }
        return packing.extents(width, tolerance);
    }

    /** Adds up to {@code most} hosts of a domain: those with a living chunk, or those that have only failed ones. */
    private void addHosts(
            final int from, final int to, final int tier, final long bytes, final boolean isFailed, final int most) {
        final boolean areNodesApart = RebuildHeadroom.nodesApart(config);
        int added = 0;
        for (int start = from, end; start < to && added < most; start = end) {
            end = areNodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            final long living = segments(start, end, tier, bytes, false);
            final long segments = isFailed ? segments(start, end, tier, bytes, true) : living;
            if (segments != LEFT_OUT && (!isFailed || living == LEFT_OUT)) {
                packing.addHost(segments);
                added++;
            }
        }
    }

    /** Returns the segments that fit on a host's living or failed chunks, or {@link #LEFT_OUT} if it has no such chunk. */
    private long segments(final int from, final int to, final int tier, final long bytes, final boolean isFailed) {
        long segments = LEFT_OUT;
        for (int position = from; position < to; position++) {
            final int chunk = order.chunk(position);
            final Presence presence = Presence.of(chunks, chunk);
            final boolean counts = isFailed ? presence == Presence.FAILED : presence.isLiving();
            final long free = counts && chunks.offers(chunk, tier) ? freeBytes.of(chunk, tier) : LEFT_OUT;
            if (free != LEFT_OUT) {
                segments = Math.max(0, segments) + free / bytes;
            }
        }
        return segments;
    }
}
