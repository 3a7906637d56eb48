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
 * What a pool could still lose and still take, counted from its chunks for whoever asks: for people, so it may cost a look at each chunk.
 *
 * <p>After a loss, each node that is left can hold one segment of each extent at most, and no more than its size: what that adds up to can be rebuilt. That is about right: nobody
 * here knows which extents stand where. What lost chunks held already has to be rebuilt in any case, and takes room before anything else is lost.
 */
public final class HeadroomMeasure {
    /** How many kinds of domains can be lost: chunks, and the levels of {@link TopologyOrder}. */
    public static final int LEVELS = TopologyOrder.ZONE + 2;

    /** What is assumed of a pool that has no extent yet. */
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

    /** The domain whose loss would be the worst. */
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

        /** A domain that holds so much, and what would not fit without it. */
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

    /** The same as if some chunks, by their rows, had handed over all they hold and were gone. What new data may take is not exact then. */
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

    /** What a chunk has left over holds no extent, whatever such pieces add up to. Where that ends new data first, nothing is kept for a rebuild's sake. */
    private void leaveOutPieces(final int pool, final int tier, final int width) {
        final long whole =
                wholeRoom.find(pool, tier, RebuildHeadroom.Level.NONE, RebuildHeadroom.nodesApart(config), width);
        if (whole < newBytes) {
            newBytes = whole;
            keptBytes = 0;
        }
    }

    /** Width of the widest extents in use that can be placed now; 0: none can. */
    private int placeableWidth(final int pool, final int tier) {
        final int places = takers[RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE + 1 : 0];
        if (isFormer) {
            // Whatever was placed on fewer nodes was narrower.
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
     * Of the room for new data, what extents can use: where one node has more than the others can match, the rest has no partners. Where that leaves less than an extent, it is
     * nothing.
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

    /** What a chunk may hold of data that is rebuilt: one that takes nothing new keeps what it has, and a lost one has nothing. */
    private long sizeAt(final int position, final int tier) {
        final int chunk = order.chunk(position);
        if (takes(chunk, tier)) {
            return headroom.heldOn(chunk, tier) + room(chunk, tier, true);
        }
        return isGone(chunk) ? 0 : headroom.heldOn(chunk, tier);
    }

    /** Collects the sizes of the domains of a level, and counts what may go. */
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

    /** The most that may go, the largest first: found by halving. */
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

    /** Whether all would fit if so many of the largest domains went, at least one. */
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

    /** One segment of each extent: no node holds more. */
    private long segmentsOfAll() {
        final int width = Math.max(1, widest);
        return (heldBytes + width - 1) / width;
    }

    /** Of the domains that hold anything, the one after whose loss the most could not be rebuilt. Each is looked at once. */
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
            // Thin segments of one extent measure differently, which sums would take for space to rebuild in.
            final boolean hasNoPlace = isOnEveryPlace && (!nodesApart || coversItsNodes(start, end, tier));
            worst.consider(start, held, hasNoPlace ? Math.max(held, beyond) : beyond);
        }
    }

    /** Nodes, or else chunks, that hold or take segments. */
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

    /** What no longer fits if a domain is lost. */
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

    /** What is lost already does not count. */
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

    /** {@return the domain that may be lost: as configured, and a chunk where that is nothing} */
    public RebuildHeadroom.Level level() {
        return worst.level;
    }

    /** {@return position where the domain begins whose loss would be the worst, or {@link RowTable#NONE} where none holds anything} */
    public int worst() {
        return worst.start;
    }

    /** {@return what that domain holds, bytes} */
    public long worstHeldBytes() {
        return worst.heldBytes;
    }

    /** {@return what of it could be rebuilt, about, bytes} */
    public long worstRebuiltBytes() {
        return worst.rebuiltBytes;
    }

    /** {@return room on other nodes that would have all of it rebuilt, about, bytes} */
    public long worstMissingBytes() {
        return worst.missingBytes;
    }

    /** {@return room that is missing for what the chunks held that are gone, about, bytes} */
    public long missingBytes() {
        return missingBytes;
    }

    /** {@return segments of the widest extent; 0: none is known} */
    public int widest() {
        return widest;
    }

    /** Chunk at a position: row. */
    public int chunkAt(final int position) {
        return order.chunk(position);
    }

    /** {@return room for new data that it leaves for a rebuild, bytes} */
    public long keptBytes() {
        return keptBytes;
    }

    /**
     * What new data may still take, by the headroom, by the limit of each chunk, and by what extents of the width in use find partners for.
     *
     * @return bytes, not negative.
     */
    public long newBytes() {
        return newBytes;
    }

    /** Replicated extents of the configured size that still fit, within the headroom. */
    public long extents(final int pool, final int tier, final int replicas) {
        final long left = Math.max(0, left(pool, tier, replicas));
        return Math.min(room.extents(replicas), left / (replicas * config.value(Setting.EXTENT_BYTES)));
    }

    /** {@return what of the room of the tier that was measured last the widest extents cannot use} */
    public UsableRoom room() {
        return room;
    }

    /** {@return bytes that the chunks could still take of protecting data} */
    public long roomBytes() {
        return roomBytes;
    }

    /** {@return valid capacity, bytes} */
    public long capacityBytes() {
        return capacityBytes;
    }

    /** {@return bytes allocated} */
    public long allocatedBytes() {
        return allocatedBytes;
    }

    /**
     * Domains of a level that take segments.
     *
     * @param at 0: chunks, else one more than the level of {@link TopologyOrder}.
     */
    public int takers(final int at) {
        return takers[at];
    }

    /**
     * How many domains of a level may be lost, the largest ones, one after the other.
     *
     * @param at 0: chunks, else one more than the level of {@link TopologyOrder}.
     */
    public int losable(final int at) {
        return losable[at];
    }
}
