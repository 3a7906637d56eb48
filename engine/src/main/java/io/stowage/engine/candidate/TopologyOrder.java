package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Sorts all chunks by pool, zone, rack, brick, node and row, so that each pool, and each failure domain within a pool,
 * is a contiguous range of <i>positions</i>.
 *
 * <pre>
 *  array            one entry per                    4-byte fields, by offset
 *  buffer           position                         0 chunk row, 4 chunk ID
 *  nodeBounds       position                         0 start of its node's range, 4 end
 *  intervals        brick, rack or zone of a pool    0 start of its range, 4 end
 *  domainPointers   eighth position, per level       0 offset of its domain in intervals
 * </pre>
 *
 * The data that every decision reads is kept small so that it stays in cache; node bounds, which only crowded
 * placements need, are stored separately. A node without a brick counts as its own brick. Unlocated nodes
 * come last in their rack, and racks whose zone is assumed last in that zone, so that both form few ranges. The order depends only on the
 * table rows, so it is the same after a restart. After a topology change it is rebuilt on demand with counting sorts,
 * in linear time.
 */
public final class TopologyOrder {
    /** A node: the lowest failure domain level. */
    public static final int NODE = 0;

    /** A chassis, or a node without one. */
    public static final int BRICK = 1;

    /** A rack. */
    public static final int RACK = 2;

    /** A zone. */
    public static final int ZONE = 3;

    /** A pool has about two ranges of unlocated chunks for each zone. Any beyond this number are not listed. */
    public static final int MAX_UNLOCATED_RANGES = 256;

    private static final int LEVELS = ZONE + 1;
    private static final int CHUNK = 0;
    private static final int ID = CHUNK + Integer.BYTES;
    private static final int STRIDE = ID + Integer.BYTES;

    private static final int START = 0;
    private static final int END = START + Integer.BYTES;
    private static final int INTERVAL_STRIDE = END + Integer.BYTES;

    /**
     * Only every eighth position has a pointer to its domain, so that the pointers stay in cache. Their latency
     * matters, because each segment's choice depends on the previous segment's domain.
     */
    private static final int POINTER_SHIFT = 3;

    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final DomainTable domains;
    private final TableBuffer buffer;
    private final TableBuffer nodeBounds;
    private final TableBuffer[] intervals = new TableBuffer[LEVELS];
    private final TableBuffer[] domainPointers = new TableBuffer[LEVELS];
    private final TableBuffer positions;
    private final int[] inRowOrder;
    private final int[] poolStarts;
    private final int[] domainCounts;
    private final int[] rankOfNode;
    private final int[] rows;
    private final int[] sorted;
    private final int[] counts;
    private final Key byBrick;
    private final Key byUnlocated;
    private final Key byRack;
    private final Key byAssumedZone;
    private final Key byZone;
    private final Key byNodeRank;
    private final Key byPool;
    private final int[] unlocatedStarts = new int[MAX_UNLOCATED_RANGES];
    private final int[] unlocatedEnds = new int[MAX_UNLOCATED_RANGES];
    private int unlocatedRanges;
    private int count;

    /** Allocates an empty order for up to {@code pools} pools. */
    public TopologyOrder(
            final TableMemory memory,
            final ChunkTable chunks,
            final NodeTable nodes,
            final DomainTable domains,
            final int pools) {
        this.chunks = chunks;
        this.nodes = nodes;
        this.domains = domains;
        buffer = memory.allocate((long) STRIDE * chunks.capacity());
        nodeBounds = memory.allocate((long) INTERVAL_STRIDE * chunks.capacity());
        for (int level = BRICK; level < LEVELS; level++) {
            intervals[level] = memory.allocate((long) INTERVAL_STRIDE * chunks.capacity());
            domainPointers[level] = memory.allocate(pointerOffset(chunks.capacity()) + (long) Integer.BYTES);
        }
        positions = memory.allocate((long) Integer.BYTES * chunks.capacity());
        inRowOrder = new int[chunks.capacity()];
        poolStarts = new int[pools + 1];
        domainCounts = new int[LEVELS * pools];
        rankOfNode = new int[nodes.capacity()];
        final int most = Math.max(chunks.capacity(), nodes.capacity());
        rows = new int[most];
        sorted = new int[most];
        counts = new int[Math.max(Math.max(domains.capacity(), nodes.capacity()), pools) + 2];
        byBrick = node -> nodes.brick(node) + 1;
        byUnlocated = node -> nodes.isUnlocated(node) ? 1 : 0;
        byRack = nodes::rack;
        byAssumedZone = node -> domains.parent(nodes.rack(node)) == nodes.zone(node) ? 0 : 1;
        byZone = nodes::zone;
        byNodeRank = chunk -> rankOfNode[chunks.node(chunk)];
        byPool = chunks::pool;
    }

    /** Rebuilds the order from the tables. */
    public void build() {
        rankNodes();
        count = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            positions.putInt(chunk * Integer.BYTES, 0);
            if (chunks.isUsed(chunk)) {
                rows[count++] = chunk;
            }
        }
        sort(count, nodes.highWater(), byNodeRank);
        sort(count, poolStarts.length - 1, byPool);
        int pool = 0;
        for (int position = 0; position < count; position++) {
            while (pool <= chunks.pool(rows[position])) {
                poolStarts[pool++] = position;
            }
            buffer.putInt(position * STRIDE + CHUNK, rows[position]);
            buffer.putInt(position * STRIDE + ID, chunks.id(rows[position]));
            positions.putInt(rows[position] * Integer.BYTES, position + 1);
        }
        while (pool < poolStarts.length) {
            poolStarts[pool++] = count;
        }
        orderByRow();
        markNodes();
        java.util.Arrays.fill(domainCounts, 0);
        for (int level = ZONE; level >= BRICK; level--) {
            markIntervals(level);
        }
        markUnlocated();
    }

    private void markUnlocated() {
        unlocatedRanges = 0;
        for (int position = 0; position < count && nodes.hasAssumptions(); position++) {
            if (!isUnlocated(position)) {
                continue;
            }
            if (unlocatedRanges > 0 && unlocatedEnds[unlocatedRanges - 1] == position) {
                unlocatedEnds[unlocatedRanges - 1]++;
            } else if (unlocatedRanges < MAX_UNLOCATED_RANGES) {
                unlocatedStarts[unlocatedRanges] = position;
                unlocatedEnds[unlocatedRanges++] = position + 1;
            }
        }
    }

    /** Returns whether the chunk at a position is on a node that could be in another zone or rack. */
    public boolean isUnlocated(final int position) {
        return nodes.isUnlocated(nodeAt(position));
    }

    /** Returns the number of ranges of unlocated chunks, in all pools. */
    public int unlocatedRanges() {
        return unlocatedRanges;
    }

    /** Returns the first position of a range of unlocated chunks. */
    public int unlocatedStart(final int range) {
        return unlocatedStarts[range];
    }

    /** Returns the exclusive end position of a range of unlocated chunks. */
    public int unlocatedEnd(final int range) {
        return unlocatedEnds[range];
    }

    private void orderByRow() {
        System.arraycopy(poolStarts, 0, counts, 0, poolStarts.length);
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                inRowOrder[counts[chunks.pool(chunk)]++] = position(chunk);
            }
        }
    }

    /**
     * Returns the topology position of the chunk at {@code index} when each pool's chunks are sorted by table row, so
     * that a scan reads the tables sequentially.
     *
     * @param index a value between the pool's start and end positions.
     * @return a position in the same pool.
     */
    public int inRowOrder(final int index) {
        return inRowOrder[index];
    }

    private void rankNodes() {
        int used = 0;
        for (int node = 0; node < nodes.highWater(); node++) {
            if (nodes.isUsed(node)) {
                rows[used++] = node;
            }
        }
        sort(used, domains.highWater() + 1, byBrick);
        sort(used, 2, byUnlocated);
        sort(used, domains.highWater(), byRack);
        sort(used, 2, byAssumedZone);
        sort(used, domains.highWater(), byZone);
        for (int rank = 0; rank < used; rank++) {
            rankOfNode[rows[rank]] = rank;
        }
    }

    private interface Key {
        int of(int row);
    }

    /**
     * Sorts the first {@code length} entries of {@code rows} with a stable counting sort. Each key must be from 0 to
     * {@code keys - 1}.
     */
    private void sort(final int length, final int keys, final Key key) {
        java.util.Arrays.fill(counts, 0, keys + 1, 0);
        for (int i = 0; i < length; i++) {
            counts[key.of(rows[i]) + 1]++;
        }
        for (int i = 0; i < keys; i++) {
            counts[i + 1] += counts[i];
        }
        for (int i = 0; i < length; i++) {
            sorted[counts[key.of(rows[i])]++] = rows[i];
        }
        System.arraycopy(sorted, 0, rows, 0, length);
    }

    private void markNodes() {
        for (int start = 0; start < count; ) {
            final int end = endOfInterval(NODE, start);
            for (int position = start; position < end; position++) {
                nodeBounds.putInt(position * INTERVAL_STRIDE + START, start);
                nodeBounds.putInt(position * INTERVAL_STRIDE + END, end);
            }
            start = end;
        }
    }

    private void markIntervals(final int level) {
        int at = 0;
        for (int start = 0; start < count; at += INTERVAL_STRIDE) {
            final int end = endOfInterval(level, start);
            intervals[level].putInt(at + START, start);
            intervals[level].putInt(at + END, end);
            domainCounts[chunks.pool(rows[start]) * LEVELS + level]++;
            for (int pointer = pointerOffset(start - 1) + Integer.BYTES;
                    pointer <= pointerOffset(end - 1);
                    pointer += Integer.BYTES) {
                domainPointers[level].putInt(pointer, at);
            }
            start = end;
        }
    }

    /**
     * Returns the byte offset, in {@code domainPointers}, of the entry for a position. Eight consecutive positions
     * share one entry.
     */
    private static int pointerOffset(final int position) {
        return (position >> POINTER_SHIFT) * Integer.BYTES;
    }

    private int endOfInterval(final int level, final int start) {
        int end = start + 1;
        while (end < count && isSame(level, rows[end - 1], rows[end])) {
            end++;
        }
        return end;
    }

    private boolean isSame(final int level, final int chunk, final int other) {
        return chunks.pool(chunk) == chunks.pool(other) && compare(chunks.node(chunk), chunks.node(other), level) == 0;
    }

    /** Returns the number of chunks in the order. */
    public int count() {
        return count;
    }

    /** Returns the maximum number of pools. */
    int pools() {
        return poolStarts.length - 1;
    }

    /** Returns the index of the pool's first chunk in this order. */
    public int poolStart(final int pool) {
        return poolStarts[pool];
    }

    /** Returns the index after the pool's last chunk in this order. */
    public int poolEnd(final int pool) {
        return poolStarts[pool + 1];
    }

    /**
     * Returns the number of domains in which the pool has a chunk in any state.
     *
     * @param level from {@link #BRICK} to {@link #ZONE}.
     */
    public int domains(final int pool, final int level) {
        return domainCounts[pool * LEVELS + level];
    }

    /** Returns the row of the pool that contains a position. */
    int pool(final int position) {
        int pool = 0;
        while (position >= poolStarts[pool + 1]) {
            pool++;
        }
        return pool;
    }

    /** Returns the position of a chunk row, or {@link RowTable#NONE} if it has none yet. */
    public int position(final int chunk) {
        return positions.getInt(chunk * Integer.BYTES) - 1;
    }

    /** Returns the row of the chunk at a position, which must be below {@link #count}. */
    public int chunk(final int position) {
        return buffer.getInt(position * STRIDE + CHUNK);
    }

    /** Returns the ID of the chunk at a position, which must be below {@link #count}. */
    public int id(final int position) {
        return buffer.getInt(position * STRIDE + ID);
    }

    /**
     * Returns the first position of the domain that contains a position, within its pool.
     *
     * @param level from {@link #NODE} to {@link #ZONE}.
     */
    public int start(final int position, final int level) {
        return level == NODE
                ? nodeBounds.getInt(position * INTERVAL_STRIDE + START)
                : intervals[level].getInt(intervalAt(position, level) + START);
    }

    /**
     * Returns the exclusive end position of the domain that contains a position, within its pool.
     *
     * @param level from {@link #NODE} to {@link #ZONE}.
     */
    public int end(final int position, final int level) {
        return level == NODE
                ? nodeBounds.getInt(position * INTERVAL_STRIDE + END)
                : intervals[level].getInt(intervalAt(position, level) + END);
    }

    private int intervalAt(final int position, final int level) {
        int at = domainPointers[level].getInt(pointerOffset(position));
        while (position >= intervals[level].getInt(at + END)) {
            at += INTERVAL_STRIDE;
        }
        return at;
    }

    /**
     * Returns the first position of a node's domain within a pool; the node need not have a chunk there. If the domain
     * has none either, this equals {@link #endOf}.
     *
     * @param level from {@link #NODE} to {@link #ZONE}.
     */
    public int startOf(final int pool, final int node, final int level) {
        return search(pool, node, level, 0);
    }

    /**
     * Returns the exclusive end position of a node's domain within a pool; the node need not have a chunk there.
     *
     * @param level from {@link #NODE} to {@link #ZONE}.
     */
    public int endOf(final int pool, final int node, final int level) {
        return search(pool, node, level, 1);
    }

    /**
     * Returns the first position of a zone within a pool. If the zone has no chunk there, this equals
     * {@link #endOfZone}.
     */
    public int startOfZone(final int pool, final int zone) {
        return searchZone(pool, zone);
    }

    /** Returns the exclusive end position of a zone within a pool. */
    public int endOfZone(final int pool, final int zone) {
        return searchZone(pool, zone + 1);
    }

    private int searchZone(final int pool, final int zone) {
        int low = poolStart(pool);
        int high = poolEnd(pool);
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (nodes.zone(nodeAt(middle)) < zone) {
                low = end(middle, ZONE);
            } else {
                high = start(middle, ZONE);
            }
        }
        return low;
    }

    private int search(final int pool, final int node, final int level, final int least) {
        int low = poolStart(pool);
        int high = poolEnd(pool);
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (compare(nodeAt(middle), node, level) < least) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int compare(final int node, final int other, final int level) {
        int order = Integer.compare(nodes.zone(node), nodes.zone(other));
        if (order == 0 && level <= RACK) {
            order = Integer.compare(byAssumedZone.of(node), byAssumedZone.of(other));
        }
        if (order == 0 && level <= RACK) {
            order = Integer.compare(nodes.rack(node), nodes.rack(other));
        }
        if (order == 0 && level <= BRICK) {
            order = Integer.compare(byUnlocated.of(node), byUnlocated.of(other));
        }
        if (order == 0 && level <= BRICK) {
            order = Integer.compare(nodes.brick(node), nodes.brick(other));
        }
        final boolean byNode = level == NODE || nodes.brick(node) == RowTable.NONE;
        return order == 0 && level <= BRICK && byNode ? Integer.compare(node, other) : order;
    }

    private int nodeAt(final int position) {
        return chunks.node(chunk(position));
    }
}
