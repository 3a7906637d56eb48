package io.stowage.engine.candidate;

import io.stowage.codecs.Health;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Arrays;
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

    /** The width assumed for a pool that has no extents yet. */
    private static final int USUAL_WIDTH = 3;

    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final RebuildHeadroom headroom;
    private final FormerLimit former;
    private final ConfigTable config;
    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final UsableCapacity usableRoom;
    private final UsableCapacity wholeRoom;
    private final UsableRoom room;
    private final long[] sizes;
    private final long[] sorted;
    private final boolean[] isLost;
    private final int[] takers = new int[LEVELS];
    private final int[] losable = new int[LEVELS];
    private final WorstDomain worst = new WorstDomain();
    private IntPredicate isTakenAway = chunk -> false;
    private int widest;
    private boolean isFormer;
    private long capacityBytes;
    private long allocatedBytes;
    private long heldBytes;
    private long roomBytes;
    private long newRoomBytes;
    private long newBytes;
    private long keptBytes;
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
         * Records a domain if it is the worst so far. It holds {@code held} bytes, and {@code beyond} bytes would not
         * fit without it.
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
        former = index.former();
        order = index.order();
        sizes = new long[chunks.capacity()];
        sorted = new long[chunks.capacity()];
        isLost = new boolean[chunks.capacity()];
        usableRoom = new UsableCapacity(order, this::newRoomAt);
        wholeRoom = new UsableCapacity(order, this::wholeRoomAt);
        room = new UsableRoom(order, this::newRoomAt, chunks.capacity());
    }

    /** Measures a tier of a pool. */
    public void measure(final int pool, final int tier) {
        measure(pool, tier, chunk -> false);
    }

    /**
     * Measures a pool's tier as if the chunk rows selected by {@code takenAway} had been drained and removed. The space
     * for new data is then approximate.
     */
    public void measure(final int pool, final int tier, final IntPredicate takenAway) {
        isTakenAway = takenAway;
        index.prepare();
        isFormer = cluster.level() < RulesLevel.V0_3;
        fillableBytes = cluster.level() == RulesLevel.V0_2 ? former.fillable(pool, tier) : 0;
        widest = isFormer ? pools.width(pool, tier) : widths.widest(pool, tier);
        sum(pool, tier);
        Arrays.fill(isLost, order.poolStart(pool), order.poolEnd(pool), false);
        for (int at = 0; at < LEVELS; at++) {
            measureLevel(pool, tier, at);
        }
        missingBytes = Math.max(0, heldBytes - fitting(pool, tier));
        findWorst(pool, tier);
        final int width = placeableWidth(pool, tier);
        final long paired = width == 0 ? 0 : pairedBytes(pool, tier, width);
        final long left = width == 0 ? 0 : Math.clamp(left(pool, tier, width), 0, paired);
        newBytes = isFormer || left >= Math.min(width, USUAL_WIDTH) * config.value(Setting.EXTENT_BYTES) ? left : 0;
        keptBytes = paired - newBytes;
        if (!isFormer && newBytes > 0) {
            leaveOutPieces(pool, tier, width);
        }
        room.measure(pool, tier, RebuildHeadroom.nodesApart(config), config.value(Setting.EXTENT_BYTES));
        room.findStranded(Math.max(2, widest));
    }

    /**
     * Excludes each chunk's remainder that is too small for an extent from the space for new data. If that is the
     * tighter limit, no space counts as kept for rebuilds.
     */
    private void leaveOutPieces(final int pool, final int tier, final int width) {
        final long whole =
                wholeRoom.find(pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        if (whole < newBytes) {
            newBytes = whole;
            keptBytes = 0;
        }
    }

    /** Returns the largest width in use that can be placed now, or 0 if there is none. */
    private int placeableWidth(final int pool, final int tier) {
        final int places = takers[RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE + 1 : 0];
        if (isFormer) {
            // With fewer hosts than the recorded width, only narrower extents can be placed.
            return widest <= places ? Math.max(1, widest) : 1;
        }
        if (widest == 0) {
            return Math.min(USUAL_WIDTH, places);
        }
        return widths.widestWithin(pool, tier, places);
    }

    private long left(final int pool, final int tier, final int width) {
        return isFormer ? Math.max(former.left(pool, tier, width), fillableBytes) : headroom.left(pool, tier, width);
    }

    private void sum(final int pool, final int tier) {
        capacityBytes = allocatedBytes = roomBytes = newRoomBytes = 0;
        for (int position = order.poolStart(pool); position < order.poolEnd(pool); position++) {
            final int chunk = order.chunk(position);
            capacityBytes += space.capacity(chunk, tier);
            allocatedBytes += space.allocated(chunk, tier);
            roomBytes += room(chunk, tier, true);
            newRoomBytes += room(chunk, tier, false);
        }
        heldBytes = headroom.held(pool, tier);
    }

    /**
     * Returns the free bytes that new extents of this width can use. Space on one node that the others cannot match is
     * stranded; if that leaves less than one extent, returns 0.
     */
    private long pairedBytes(final int pool, final int tier, final int width) {
        final long bytes =
                usableRoom.find(pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        return bytes < newRoomBytes && bytes < width * config.value(Setting.EXTENT_BYTES) ? 0 : bytes;
    }

    private long newRoomAt(final int position, final int tier) {
        return room(order.chunk(position), tier, false);
    }

    private long wholeRoomAt(final int position, final int tier) {
        final long bytes = newRoomAt(position, tier);
        return bytes - bytes % config.value(Setting.EXTENT_BYTES);
    }

    /**
     * Returns the bytes that a chunk can hold after a rebuild: only its current data if it is ineligible, and 0 if it
     * is disconnected, lost or assumed removed.
     */
    private long sizeAt(final int position, final int tier) {
        final int chunk = order.chunk(position);
        if (takes(chunk, tier)) {
            return headroom.heldOn(chunk, tier) + room(chunk, tier, true);
        }
        return isGone(chunk) ? 0 : headroom.heldOn(chunk, tier);
    }

    /** Collects the sizes of a level's domains, and counts how many are eligible and how many can be lost. */
    private void measureLevel(final int pool, final int tier, final int at) {
        int domains = 0;
        int end = 0;
        takers[at] = 0;
        boolean areAsBelow = at > 0;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOf(start, at);
            areAsBelow &= at == 0 || end == endOf(start, at - 1);
            long size = 0;
            boolean takes = false;
            for (int position = start; position < end; position++) {
                size += sizeAt(position, tier);
                takes |= takes(order.chunk(position), tier);
            }
            takers[at] += takes ? 1 : 0;
            sizes[domains++] = size;
        }
        losable[at] = areAsBelow ? losable[at - 1] : countLosable(pool, tier, at, domains);
    }

    private int endOf(final int start, final int at) {
        return at == 0 ? start + 1 : order.end(start, at - 1);
    }

    private boolean isGone(final int chunk) {
        return chunks.health(chunk) >= Health.DISCONNECTED.value() || isTakenAway.test(chunk);
    }

    /** Returns how many of the largest domains can be lost and rebuilt, using binary search. */
    private int countLosable(final int pool, final int tier, final int at, final int domains) {
        System.arraycopy(sizes, 0, sorted, 0, domains);
        Arrays.sort(sorted, 0, domains);
        int least = 0;
        int most = domains;
        while (least < most) {
            final int tried = (least + most + 1) / 2;
            if (canLose(pool, tier, at, domains, tried)) {
                least = tried;
            } else {
                most = tried - 1;
            }
        }
        Arrays.fill(isLost, order.poolStart(pool), order.poolEnd(pool), false);
        return least;
    }

    /** Returns whether all data would fit without the {@code count} largest domains. The count must be at least 1. */
    private boolean canLose(final int pool, final int tier, final int at, final int domains, final int count) {
        final long smallest = sorted[domains - count];
        int equal = 0;
        for (int i = domains - count; i < domains && sorted[i] == smallest; i++) {
            equal++;
        }
        int domain = 0;
        int end = 0;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOf(start, at);
            final long size = sizes[domain++];
            final boolean goes = size > smallest || (size == smallest && equal-- > 0);
            Arrays.fill(isLost, start, end, goes);
        }
        return canBeRebuilt(pool, tier);
    }

    private boolean canBeRebuilt(final int pool, final int tier) {
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        long fitting = 0;
        int places = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            long size = 0;
            boolean takes = false;
            for (int position = start; position < end; position++) {
                size += isLost[position] ? 0 : sizeAt(position, tier);
                takes |= !isLost[position] && takes(order.chunk(position), tier);
            }
            fitting += Math.min(size, segmentsOfAll());
            places += takes ? 1 : 0;
        }
        return fitting >= heldBytes && places >= Math.max(1, widest);
    }

    /** Returns the total size of one segment of every extent, which is the most that one host can hold. */
    private long segmentsOfAll() {
        final int width = Math.max(1, widest);
        return (heldBytes + width - 1) / width;
    }

    /** Finds, in one pass, the non-empty domain whose loss would leave the most data impossible to rebuild. */
    private void findWorst(final int pool, final int tier) {
        worst.clear(RebuildHeadroom.Level.of(config.value(Setting.REBUILD_HEADROOM)));
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        final long fitting = fitting(pool, tier);
        final boolean isOnEveryPlace = cluster.level() >= RulesLevel.V0_4 && places(pool, tier, nodesApart) <= widest;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = endOf(start, worst.level.ordinal() - 1);
            final long held = held(start, end, tier);
            final long beyond = heldBytes - fitting + fittingOn(start, end, tier, nodesApart);
            // Thin segments of one extent can differ in measured size, which the totals would mistake for space to
            // rebuild in.
            final boolean hasNoPlace = isOnEveryPlace && (!nodesApart || coversItsNodes(start, end, tier));
            worst.consider(start, held, hasNoPlace ? Math.max(held, beyond) : beyond);
        }
    }

    /** Returns the number of hosts (nodes or chunks) that hold or can take segments. */
    private int places(final int pool, final int tier, final boolean nodesApart) {
        int places = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            places += size(start, end, tier) > 0 ? 1 : 0;
        }
        return places;
    }

    private boolean coversItsNodes(final int from, final int to, final int tier) {
        return size(order.start(from, TopologyOrder.NODE), order.end(to - 1, TopologyOrder.NODE), tier)
                == size(from, to, tier);
    }

    private long fitting(final int pool, final int tier) {
        final boolean nodesApart = RebuildHeadroom.nodesApart(config);
        long fitting = 0;
        int end;
        for (int start = order.poolStart(pool); start < order.poolEnd(pool); start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            fitting += Math.min(size(start, end, tier), segmentsOfAll());
        }
        return fitting;
    }

    /** Returns how many fewer bytes fit in the pool if the chunks of a position range are lost. */
    private long fittingOn(final int from, final int to, final int tier, final boolean nodesApart) {
        long fitting = 0;
        int end;
        for (int start = nodesApart ? order.start(from, TopologyOrder.NODE) : from; start < to; start = end) {
            end = nodesApart ? order.end(start, TopologyOrder.NODE) : start + 1;
            final long size = size(start, end, tier);
            final long lost = size(Math.max(start, from), Math.min(end, to), tier);
            fitting += Math.min(size, segmentsOfAll()) - Math.min(size - lost, segmentsOfAll());
        }
        return fitting;
    }

    private long size(final int from, final int to, final int tier) {
        long size = 0;
        for (int position = from; position < to; position++) {
            size += sizeAt(position, tier);
        }
        return size;
    }

    /** Returns the bytes held in a position range, excluding chunks that are disconnected, lost or assumed removed. */
    private long held(final int from, final int to, final int tier) {
        long held = 0;
        for (int position = from; position < to; position++) {
            final int chunk = order.chunk(position);
            held += isGone(chunk) ? 0 : headroom.heldOn(chunk, tier);
        }
        return held;
    }

    private long room(final int chunk, final int tier, final boolean protects) {
        return takes(chunk, tier) ? Math.max(0, limits.limit(chunk, tier, protects) - space.allocated(chunk, tier)) : 0;
    }

    private boolean takes(final int chunk, final int tier) {
        return index.isEligible(chunk) && chunks.offers(chunk, tier) && !isTakenAway.test(chunk);
    }

    /** {@return the configured kind of domain whose loss is measured, or CHUNK if the setting is NONE} */
    public RebuildHeadroom.Level level() {
        return worst.level;
    }

    /**
     * {@return the first position of the domain whose loss would be worst, or {@link RowTable#NONE} if all are empty}
     */
    public int worst() {
        return worst.start;
    }

    /** {@return the bytes held by the {@link #worst} domain} */
    public long worstHeldBytes() {
        return worst.heldBytes;
    }

    /** {@return the estimated bytes of the {@link #worst} domain that could be rebuilt} */
    public long worstRebuiltBytes() {
        return worst.rebuiltBytes;
    }

    /** {@return the estimated additional space needed on other nodes to rebuild all of the {@link #worst} domain} */
    public long worstMissingBytes() {
        return worst.missingBytes;
    }

    /** {@return the estimated additional space needed to rebuild the chunks that are already gone} */
    public long missingBytes() {
        return missingBytes;
    }

    /** {@return the largest extent width, or 0 if none is known} */
    public int widest() {
        return widest;
    }

    /** Returns the row of the chunk at a topology position. */
    public int chunkAt(final int position) {
        return order.chunk(position);
    }

    /** {@return the otherwise usable free bytes that new data must leave for rebuilds} */
    public long keptBytes() {
        return keptBytes;
    }

    /**
     * Returns the bytes that new data can still use, given the rebuild headroom, each chunk's limit, and space stranded
     * at the width in use. Never negative.
     */
    public long newBytes() {
        return newBytes;
    }

    /** Returns how many more replicated extents of the configured size fit without using the rebuild headroom. */
    public long extents(final int pool, final int tier, final int replicas) {
        final long left = Math.max(0, left(pool, tier, replicas));
        return Math.min(room.extents(replicas), left / (replicas * config.value(Setting.EXTENT_BYTES)));
    }

    /** {@return the usable and stranded free space of the last measured tier} */
    public UsableRoom room() {
        return room;
    }

    /** {@return the free bytes available to rebuilds and temporary replicas} */
    public long roomBytes() {
        return roomBytes;
    }

    /** {@return the total valid capacity of the last measured tier} */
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
    public int takers(final int at) {
        return takers[at];
    }

    /**
     * Returns how many of a level's largest domains can be lost one after another and still be rebuilt.
     *
     * @param at 0 for chunks, or a {@link TopologyOrder} level plus one.
     */
    public int losable(final int at) {
        return losable[at];
    }
}
