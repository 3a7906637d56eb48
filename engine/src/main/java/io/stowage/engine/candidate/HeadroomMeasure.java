package io.stowage.engine.candidate;

import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Estimates which losses a pool could rebuild and how much new data it can still take. It serves operator queries, so
 * it can afford to scan all chunks.
 *
 * <p>After a loss, each remaining node can hold at most one segment of each extent, up to its capacity; the sum over
 * the nodes is what fits. This is approximate, because the engine does not know where individual extents are. Data on
 * chunks that are already lost must be rebuilt anyway, and uses the free space first.
 */
public final class HeadroomMeasure {
    /** The number of failure domain levels: chunks, plus the levels of {@link TopologyOrder}. */
    public static final int LEVELS = TopologyOrder.ZONE + 2;

    /** The number of segments per extent assumed for a pool that has no extents yet. */
    private static final int DEFAULT_WIDTH = 3;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final RebuildHeadroom headroom;
    private final LegacyLimit legacy;
    private final ConfigTable config;
    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final UsableCapacity usableFreeSpace;
    private final UsableCapacity wholeExtentSpace;
    private final UsableFreeSpace freeSpace;
    private final SurvivableSpace survivable;
    private final LayoutSpace layoutSpace;
    private final LayoutTable layouts;
    private final LosableDomains losableDomains;

    // By topology position. A measurement makes dozens of passes, which would be slow over the tables' rows.
    private final long[] chunkSizes;
    private final long[] chunkHeldBytes;
    private final long[] chunkFreeBytes;
    private final boolean[] takesSegments;

    private final int[] eligibleDomains = new int[LEVELS];
    private final int[] losable = new int[LEVELS];
    private final WorstDomain worst = new WorstDomain();
    private IntPredicate isAssumedRemoved = chunk -> false;
    private int widest;
    private boolean isLegacy;
    private long capacityBytes;
    private long allocatedBytes;
    private long heldBytes;
    private long freeBytes;
    private long freeForNewBytes;
    private long newBytes;
    private long keptBytes;
    private long survivalStrandedBytes;
    private long fillableBytes;
    private long missingBytes;

    /** The failure domain whose loss would leave the most data impossible to rebuild. */
    private static final class WorstDomain {
        private RebuildHeadroom.Level level = RebuildHeadroom.Level.CHUNK;
        private int start = RowTable.NONE;
        private long heldBytes;
        private long rebuiltBytes;
        private long missingBytes;

        void clear(final RebuildHeadroom.Level configured) {
            level = configured == RebuildHeadroom.Level.NONE ? RebuildHeadroom.Level.CHUNK : configured;
            start = RowTable.NONE;
            heldBytes = rebuiltBytes = missingBytes = 0;
        }

        /**
         * Records the failure domain that starts at {@code position} as the worst if its loss would leave more of its
         * data impossible to rebuild than that of any so far. Ties go to the one with more data; empty domains are
         * ignored.
         *
         * @param held the bytes in the domain.
         * @param beyond the bytes of the whole pool's data that would not fit without the domain.
         */
        void consider(final int position, final long held, final long beyond) {
            final long rebuilt = held - Math.clamp(beyond, 0, held);
            final long lost = held - rebuilt;
            final long lostSoFar = heldBytes - rebuiltBytes;
            if (held > 0 && (start == RowTable.NONE || lost > lostSoFar || (lost == lostSoFar && held > heldBytes))) {
                start = position;
                heldBytes = held;
                rebuiltBytes = rebuilt;
                missingBytes = Math.max(0, beyond);
            }
        }
    }

    public HeadroomMeasure(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        pools = tables.pools;
        widths = tables.extentWidths;
        space = tables.chunkSpace;
        limits = tables.limits;
        config = tables.config;
        this.index = index;
        headroom = index.headroom();
        legacy = index.legacy();
        order = index.order();
        chunkSizes = new long[chunks.capacity()];
        chunkHeldBytes = new long[chunks.capacity()];
        chunkFreeBytes = new long[chunks.capacity()];
        takesSegments = new boolean[chunks.capacity()];
        losableDomains = new LosableDomains(order, chunkSizes, takesSegments);
        usableFreeSpace = new UsableCapacity(order, this::freeForNewAt);
        wholeExtentSpace = new UsableCapacity(order, this::wholeExtentBytesAt);
        freeSpace = new UsableFreeSpace(order, this::freeForNewAt, chunks.capacity());
        survivable = new SurvivableSpace(tables, order, this::freeInAnyState);
        layoutSpace = new LayoutSpace(tables, order, this::freeForNewAt);
        layouts = tables.layouts;
    }

    /**
     * Estimates which losses a pool's tier could rebuild and how much new data it can take. The getters return the
     * results.
     */
    public void measure(final int pool, final int tier) {
        measure(pool, tier, chunk -> false);
    }

    /**
     * Measures a pool's tier as if the chunk rows selected by {@code assumedRemoved} had been drained and removed. The space
     * for new data is then approximate.
     */
    public void measure(final int pool, final int tier, final IntPredicate assumedRemoved) {
        begin(pool, tier, assumedRemoved);
        losableDomains.begin(
                pool, RebuildHeadroom.nodesApart(config), heldBytes, maxBytesPerHost(), Math.max(1, widest));
        for (int at = 0; at < LEVELS; at++) {
            measureLevel(pool, at);
        }
        missingBytes = Math.max(0, heldBytes - fitting(pool));
        findWorst(pool);
        final int width = placeableWidth(pool, tier);
        final long byHosts = width == 0 ? 0 : unstrandedBytes(pool, tier, width);
        final long byRule = byHosts > 0 && survivable.applies(pool) ? survivable.bytes(pool, tier) : byHosts;
        final long unstranded =
                Math.clamp(byRule, 0, byHosts > 0 ? Math.min(byHosts, byPlacement(pool, tier, width)) : 0);
        final long left = width == 0 ? 0 : Math.clamp(left(pool, tier, width), 0, unstranded);
        newBytes = isLegacy || left >= Math.min(width, DEFAULT_WIDTH) * config.value(Setting.EXTENT_BYTES) ? left : 0;
        // If the headroom takes nothing, a remainder that is too small for an extent is not kept for a rebuild.
        keptBytes = left == unstranded ? 0 : unstranded - newBytes;
        if (!isLegacy && newBytes > 0) {
            excludeFragments(pool, tier, width);
        }
        survivalStrandedBytes =
                byRule == SurvivableSpace.NO_LAYOUT || byRule >= byHosts ? 0 : strandedByRule(pool, tier, width);
        freeSpace.measure(pool, tier, RebuildHeadroom.nodesApart(config), config.value(Setting.EXTENT_BYTES));
        freeSpace.findStranded(Math.max(2, widest));
    }

    /** Measures only what {@link #newBytes(int, int, int)} needs. */
    public void measureFreeSpace(final int pool, final int tier) {
        begin(pool, tier, chunk -> false);
    }

    private void begin(final int pool, final int tier, final IntPredicate assumedRemoved) {
        isAssumedRemoved = assumedRemoved;
        index.prepare();
        isLegacy = cluster.level() < FeatureLevel.V0_3;
        fillableBytes = cluster.level() == FeatureLevel.V0_2 ? legacy.fillable(pool, tier) : 0;
        widest = isLegacy ? pools.width(pool, tier) : widths.widest(pool, tier);
        sum(pool, tier);
    }

    /** Returns the bytes that placement will grant to a layout; unbounded if that is what the best packing fits. */
    private long byPlacement(final int pool, final int tier, final int width) {
        if (cluster.level() < FeatureLevel.V0_9) {
            return Long.MAX_VALUE;
        }
        final int tolerance = layouts.tolerance(pool, tier, width);
        layoutSpace.measure(pool, tier, width, tolerance);
        final long best = layoutSpace.bestExtents();
        final long extents = layoutSpace.extents(pool);
        // A layout that the rule refuses altogether says nothing about the others.
        return extents < best && (extents > 0 || !survivable.applies(pool) || widths.inUse(pool, tier) == 1L << width)
                ? extents * width * SurvivableSpace.segmentBytes(config, width - tolerance)
                : Long.MAX_VALUE;
    }

    /** Returns how much more new data would fit without the survival rule. Less than one extent is a rounding error. */
    private long strandedByRule(final int pool, final int tier, final int width) {
        final long whole = wholeExtentSpace.find(
                pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        final long bytes = Math.min(whole, left(pool, tier, width)) - newBytes;
        return bytes < width * config.value(Setting.EXTENT_BYTES) ? 0 : bytes;
    }

    /**
     * Caps {@code newBytes}, the space for new data, at what fits when each chunk's free space is rounded down to whole
     * extents. If that lowers it, the space reported as kept for rebuilds becomes 0.
     */
    private void excludeFragments(final int pool, final int tier, final int width) {
        final long whole = wholeExtentSpace.find(
                pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        if (whole < newBytes) {
            newBytes = whole;
            keptBytes = 0;
        }
    }

    /**
     * Returns the largest extent width (segments per extent) in use for which there are enough eligible hosts,
     * regardless of free space, or 0 if there is none. With no width in use, returns the default capped at the number
     * of hosts. Below feature level 3, both fallbacks are 1.
     */
    private int placeableWidth(final int pool, final int tier) {
        final int hosts = eligibleDomains[RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE + 1 : 0];
        if (isLegacy) {
            // With fewer hosts than the recorded width, only narrower extents can be placed.
            return widest <= hosts ? Math.max(1, widest) : 1;
        }
        if (widest == 0) {
            return Math.min(DEFAULT_WIDTH, hosts);
        }
        return widths.widestWithin(pool, tier, hosts);
    }

    private long left(final int pool, final int tier, final int width) {
        return isLegacy ? Math.max(legacy.left(pool, tier, width), fillableBytes) : headroom.left(pool, tier, width);
    }

    private void sum(final int pool, final int tier) {
        capacityBytes = allocatedBytes = freeBytes = freeForNewBytes = 0;
        heldBytes = headroom.held(pool, tier);
        for (int i = order.poolStart(pool); i < order.poolEnd(pool); i++) {
            final int position = order.inRowOrder(i);
            final int chunk = order.chunk(position);
            chunkHeldBytes[position] = isGone(chunk) ? 0 : headroom.heldOn(chunk, tier);
            chunkFreeBytes[position] = freeSpace(chunk, tier, false);
            chunkSizes[position] = sizeAt(position, tier);
            takesSegments[position] = takes(chunk, tier);
            capacityBytes += space.capacity(chunk, tier);
            allocatedBytes += space.allocated(chunk, tier);
            freeBytes += freeSpace(chunk, tier, true);
            freeForNewBytes += chunkFreeBytes[position];
            heldBytes -= isGone(chunk) ? abandonedBytes(chunk, tier) : 0;
        }
    }

    /**
     * Returns the thin bytes that count on a chunk although no segment can account for them. A chunk that is gone keeps
     * its last measurement, also after its segments have been rebuilt, and they must not count in both places.
     */
    private long abandonedBytes(final int chunk, final int tier) {
        final long counted = space.term(chunk, tier, Term.THIN_USED)
                + space.term(chunk, tier, Term.THIN_NEW_FRESH)
                + space.term(chunk, tier, Term.THIN_NEW_AGING);
        final long accountedFor = space.term(chunk, tier, Term.THIN_NOMINAL);
        return Math.clamp(counted - accountedFor, 0, headroom.heldOn(chunk, tier));
    }

    /**
     * Returns the free bytes that new extents of {@code width} segments can use, before the rebuild headroom is
     * subtracted. Excludes space on a node if other nodes lack space for the sibling segments. Returns 0 if any is
     * excluded and less than one extent fits.
     */
    private long unstrandedBytes(final int pool, final int tier, final int width) {
        final long bytes =
                usableFreeSpace.find(pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        return bytes < freeForNewBytes && bytes < width * config.value(Setting.EXTENT_BYTES) ? 0 : bytes;
    }

    private long freeInAnyState(final int chunk, final int tier) {
        if (isAssumedRemoved.test(chunk)) {
            return SurvivableSpace.LEFT_OUT;
        }
        final long bytes = Math.max(0, limits.limit(chunk, tier, false) - space.allocated(chunk, tier));
        // The rule yields while an absent chunk could take a segment. It receives none, so that never ends.
        final boolean yields = !takes(chunk, tier) && bytes >= config.value(Setting.EXTENT_BYTES);
        return yields ? Math.max(bytes, freeForNewBytes) : bytes;
    }

    private long freeForNewAt(final int position, final int tier) {
        return chunkFreeBytes[position];
    }

    private long wholeExtentBytesAt(final int position, final int tier) {
        final long bytes = freeForNewAt(position, tier);
        return bytes - bytes % config.value(Setting.EXTENT_BYTES);
    }

    /**
     * Returns the bytes that a chunk can hold after a rebuild: its current data plus, if it is eligible, the free space
     * that rebuilds may use. Returns 0 if it is disconnected, lost or assumed removed.
     */
    private long sizeAt(final int position, final int tier) {
        final int chunk = order.chunk(position);
        if (takes(chunk, tier)) {
            return headroom.heldOn(chunk, tier) + freeSpace(chunk, tier, true);
        }
        return isGone(chunk) ? 0 : headroom.heldOn(chunk, tier);
    }

    /**
     * Counts how many failure domains of one level can take segments, and how many could be lost and rebuilt. {@code at} is 0 for chunks, or a {@link TopologyOrder} level plus one.
     */
    private void measureLevel(final int pool, final int at) {
        int end = 0;
        eligibleDomains[at] = 0;
        boolean matchesLevelBelow = at > 0;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOf(start, at);
            matchesLevelBelow &= at == 0 || end == endOf(start, at - 1);
            boolean takes = false;
            for (int position = start; position < end; position++) {
                takes |= takesSegments[position];
            }
            eligibleDomains[at] += takes ? 1 : 0;
        }
        losable[at] = matchesLevelBelow ? losable[at - 1] : losableDomains.count(at);
    }

    private int endOf(final int start, final int at) {
        return at == 0 ? start + 1 : order.end(start, at - 1);
    }

    private boolean isGone(final int chunk) {
        return chunks.health(chunk) >= Health.DISCONNECTED.value() || isAssumedRemoved.test(chunk);
    }

    /**
     * Estimates the most bytes of the existing data that one host may hold, which is one segment of every extent.
     * Assumes that all extents have as many segments as the widest.
     */
    private long maxBytesPerHost() {
        final int width = Math.max(1, widest);
        return (heldBytes + width - 1) / width;
    }

    /** Finds, in one pass, the non-empty domain whose loss would leave the most data impossible to rebuild. */
    private void findWorst(final int pool) {
        worst.clear(RebuildHeadroom.Level.of(config.value(Setting.REBUILD_HEADROOM, pool)));
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        final long fitting = fitting(pool);
        final boolean isOnEveryHost = cluster.level() >= FeatureLevel.V0_4 && hosts(pool, nodesApart) <= widest;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOf(start, worst.level.ordinal() - 1);
            final long held = held(start, end);
            final long beyond = heldBytes - fitting + fittingOn(start, end, nodesApart);
            // Thin segments of one extent can differ in measured size, which the totals would mistake for space to
            // rebuild in.
            final boolean hasNoHost = isOnEveryHost && (!nodesApart || coversItsNodes(start, end));
            worst.consider(start, held, hasNoHost ? Math.max(held, beyond) : beyond);
        }
    }

    /**
     * Returns the number of hosts (nodes or chunks) that hold data or have free space for rebuilds, ignoring chunks
     * that are disconnected, lost or assumed removed.
     */
    private int hosts(final int pool, final boolean nodesApart) {
        int hosts = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            hosts += size(start, end) > 0 ? 1 : 0;
        }
        return hosts;
    }

    private boolean coversItsNodes(final int from, final int to) {
        return size(order.start(from, TopologyOrder.NODE), order.end(to - 1, TopologyOrder.NODE)) == size(from, to);
    }

    private long fitting(final int pool) {
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        long fitting = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            fitting += Math.min(size(start, end), maxBytesPerHost());
        }
        return fitting;
    }

    /**
     * Returns by how many bytes the pool's space for its existing data would shrink if the chunks of a position range
     * were lost. Each host counts for at most one segment of every extent.
     */
    private long fittingOn(final int from, final int to, final boolean nodesApart) {
        long fitting = 0;
        int end;
        for (int start = nodesApart ? order.start(from, TopologyOrder.NODE) : from; start < to; start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            final long size = size(start, end);
            final long lost = size(Math.max(start, from), Math.min(end, to));
            fitting += Math.min(size, maxBytesPerHost()) - Math.min(size - lost, maxBytesPerHost());
        }
        return fitting;
    }

    private long size(final int from, final int to) {
        long size = 0;
        for (int position = from; position < to; position++) {
            size += chunkSizes[position];
        }
        return size;
    }

    /**
     * Returns the allocated bytes of the chunks in a position range, without incoming copies and data beyond capacity.
     * Skips chunks that are disconnected, lost or assumed removed.
     */
    private long held(final int from, final int to) {
        long held = 0;
        for (int position = from; position < to; position++) {
            held += chunkHeldBytes[position];
        }
        return held;
    }

    private long freeSpace(final int chunk, final int tier, final boolean protects) {
        return takes(chunk, tier) ? Math.max(0, limits.limit(chunk, tier, protects) - space.allocated(chunk, tier)) : 0;
    }

    private boolean takes(final int chunk, final int tier) {
        return index.isEligible(chunk) && chunks.offers(chunk, tier) && !isAssumedRemoved.test(chunk);
    }

    /**
     * {@return the kind of failure domain whose loss the last measurement assumed: the {@code REBUILD_HEADROOM}
     * setting, or CHUNK if that is NONE}
     */
    public RebuildHeadroom.Level level() {
        return worst.level;
    }

    /**
     * {@return the first topology position of the failure domain whose loss would leave the most data impossible to
     * rebuild, or {@link RowTable#NONE} if all are empty}
     */
    public int worst() {
        return worst.start;
    }

    /** {@return the bytes held by the failure domain whose loss would leave the most data impossible to rebuild} */
    public long worstHeldBytes() {
        return worst.heldBytes;
    }

    /**
     * {@return the estimated bytes of the {@link #worst} failure domain's data that could be rebuilt elsewhere if it
     * were lost}
     */
    public long worstRebuiltBytes() {
        return worst.rebuiltBytes;
    }

    /**
     * {@return the estimated bytes that the remaining chunks would lack for a full rebuild if the {@link #worst}
     * failure domain were lost, including any existing shortfall}
     */
    public long worstMissingBytes() {
        return worst.missingBytes;
    }

    /**
     * {@return the estimated bytes that the pool lacks to rebuild the data of chunks that are disconnected, lost or
     * assumed removed; 0 if it all fits}
     */
    public long missingBytes() {
        return missingBytes;
    }

    /**
     * {@return the largest number of segments per extent recorded for the last measured pool and tier, or 0 if none is}
     */
    public int widest() {
        return widest;
    }

    /** Returns the row of the chunk at a topology position. */
    public int chunkAt(final int position) {
        return order.chunk(position);
    }

    /** {@return the free bytes that only the survival rule keeps from new data; 0 if it refuses every layout anyway} */
    public long survivalStrandedBytes() {
        return survivalStrandedBytes;
    }

    /** Returns the new data that the rebuild headroom alone would allow. The pool and tier must be those last measured. */
    public long rebuildAllowanceBytes(final int pool, final int tier) {
        return Math.clamp(left(pool, tier, Math.max(1, placeableWidth(pool, tier))), 0, capacityBytes);
    }

    /** {@return the otherwise usable free bytes that new data must leave for rebuilds} */
    public long keptBytes() {
        return keptBytes;
    }

    /**
     * Returns the bytes that new data can still use in the last measured tier, assuming the widest extents in use that
     * have enough hosts. Excludes space that is kept for rebuilds, is beyond a chunk's limit, or is unusable because
     * other nodes are too full or the survival rule forbids it. Never negative.
     */
    public long newBytes() {
        return newBytes;
    }

    /** Returns the bytes that new extents of a width in use can take. The pool and tier must be those last measured. */
    public long newBytes(final int pool, final int tier, final int width) {
        final int tolerance = layouts.tolerance(pool, tier, width);
        return extents(pool, tier, width, tolerance) * width * SurvivableSpace.segmentBytes(config, width - tolerance);
    }

    /**
     * Returns how many more extents of the configured size fit without using the space kept for rebuilds.
     * The pool and tier must be those last measured.
     */
    public long extents(final int pool, final int tier, final int width, final int tolerance) {
        final long left = Math.max(0, left(pool, tier, width));
        final long bytes = SurvivableSpace.segmentBytes(config, width - tolerance);
        layoutSpace.measure(pool, tier, width, tolerance);
        if (cluster.level() >= FeatureLevel.V0_9) {
            return Math.min(layoutSpace.extents(pool), left / (width * bytes));
        }
        final long extents = Math.min(layoutSpace.bestExtents(), left / (width * bytes));
        return survivable.applies(pool)
                ? Math.min(extents, survivable.extents(pool, tier, bytes, width, tolerance))
                : extents;
    }

    /**
     * {@return the last measured tier's free space, and how much of it the widest extents cannot use because other
     * nodes lack space for their sibling segments}
     */
    public UsableFreeSpace freeSpace() {
        return freeSpace;
    }

    /**
     * {@return the free bytes that rebuilds and temporary replicas may use on the last measured tier's eligible chunks,
     * including those that new data may also use}
     */
    public long freeBytes() {
        return freeBytes;
    }

    /** {@return the capacity of all chunks in the last measured pool and tier, whatever their state} */
    public long capacityBytes() {
        return capacityBytes;
    }

    public long allocatedBytes() {
        return allocatedBytes;
    }

    /**
     * Returns the number of domains of a level that have an eligible chunk.
     *
     * @param at 0 for chunks, or a {@link TopologyOrder} level plus one.
     */
    public int eligibleDomains(final int at) {
        return eligibleDomains[at];
    }

    /**
     * Returns how many failure domains of a level could be lost, whichever they are, with enough space and hosts left to
     * rebuild all data.
     *
     * @param at 0 for chunks, or a {@link TopologyOrder} level plus one.
     */
    public int losable(final int at) {
        return losable[at];
    }
}
