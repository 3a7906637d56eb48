package io.stowage.engine.placement;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Tracks the failure domains that an extent's segments occupy, and enumerates where the next segment may go, best
 * first:
 *
 * <pre>
 *  a zone without a segment of the extent
 *  a rack without one,   in the zones with the fewest segments first
 *  a brick without one,  in the racks with the fewest first
 *  a node without one,   in the bricks with the fewest first
 *  a chunk without one,  on the nodes with the fewest first; only if nodes may be shared
 * </pre>
 *
 * Each <i>step</i> is a {@link Region}: the allowed chunks minus the domains that the step avoids. A step that is empty
 * for one segment is empty for later ones, so the next segment resumes at the previous one's step. A segment in another
 * pool counts for its node's domains. A domain is identified by its first position in the pool. The segments per domain
 * are counted lazily, when a step needs that level.
 */
final class Spread {
    private static final int LEVELS = TopologyOrder.ZONE + 1;
    private static final int NO_BOUND = Integer.MAX_VALUE;
    private static final int CHUNK = TopologyOrder.NODE - 1;

    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final TopologyOrder order;
    private final Region region;
    private final int[][] domainOf = new int[LEVELS][Limits.MAX_PLACED];
    private final int[][] keys = new int[LEVELS][Limits.MAX_PLACED];
    private final int[][] segmentCounts = new int[LEVELS][Limits.MAX_PLACED];
    private final int[] placed = new int[Limits.MAX_PLACED];
    private final int[] positions = new int[Limits.MAX_PLACED];
    private final int[] indexedSegments = new int[LEVELS];
    private final int[] domains = new int[LEVELS];
    private final int[] domainsInPool = new int[LEVELS];
    private int count;
    private int excludedSegments;
    private int pool;
    private boolean separateNodes;
    private int level;
    private int bound;

    Spread(final Tables tables, final TopologyOrder order, final Region region) {
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.order = order;
        this.region = region;
    }

    /** Starts an extent with no segments placed. */
    void clear(final int poolRow, final boolean nodesApart) {
        count = 0;
        for (int at = 0; at < LEVELS; at++) {
            indexedSegments[at] = 0;
            domains[at] = 0;
            domainsInPool[at] = 0;
        }
        pool = poolRow;
        separateNodes = nodesApart;
    }

    /** Records that the extent has a segment on a chunk, so that later segments avoid its failure domains. */
    void add(final int chunk) {
        add(chunk, chunks.pool(chunk) == pool ? order.position(chunk) : RowTable.NONE);
    }

    /**
     * Records that the extent has a segment on a chunk, so that later segments avoid its failure domains. The topology
     * position is {@code NONE} if the chunk is in another pool.
     */
    void add(final int chunk, final int position) {
        placed[count] = chunk;
        positions[count] = position;
        count++;
    }

    private void indexLevel(final int at) {
        for (int i = indexedSegments[at]; i < count; i++) {
            final int position = positions[i];
            final int key = position == RowTable.NONE ? keyOfForeign(at, i) : order.start(position, at);
            int domain = 0;
            while (domain < domains[at] && keys[at][domain] != key) {
                domain++;
            }
            if (domain == domains[at]) {
                addDomain(at, key);
            }
            domainOf[at][i] = domain;
            countSegment(at, domain);
        }
        indexedSegments[at] = count;
    }

    private void countSegment(final int at, final int domain) {
        segmentCounts[at][domain]++;
    }

    /**
     * Returns a key for the failure domain, at topology level {@code at}, of a segment in another pool: the domain's
     * first position in this pool, or a unique negative value if it has no chunk here.
     */
    private int keyOfForeign(final int at, final int segment) {
        final int node = chunks.node(placed[segment]);
        final int start = order.startOf(pool, node, at);
        return start < order.endOf(pool, node, at) ? start : -2 - keyOf(at, node);
    }

    /**
     * Starts a segment count of zero for the failure domain {@code key} at topology level {@code at}. A negative key
     * denotes a domain with no chunk in the pool.
     */
    private void addDomain(final int at, final int key) {
        final int domain = domains[at]++;
        final boolean isInPool = key >= 0;
        keys[at][domain] = key;
        segmentCounts[at][domain] = 0;
        domainsInPool[at] += isInPool ? 1 : 0;
    }

    /**
     * Returns the first position of a segment's failure domain at topology level {@code at}. It equals the end position
     * if the domain has no chunk in the pool.
     */
    private int startOf(final int at, final int segment) {
        return positions[segment] == RowTable.NONE
                ? order.startOf(pool, chunks.node(placed[segment]), at)
                : order.start(positions[segment], at);
    }

    private int endOf(final int at, final int segment) {
        return positions[segment] == RowTable.NONE
                ? order.endOf(pool, chunks.node(placed[segment]), at)
                : order.end(positions[segment], at);
    }

    /**
     * Returns a pool-independent key for a node's failure domain at topology level {@code at}. A node without a brick
     * counts as its own brick.
     */
    private int keyOf(final int at, final int node) {
        return switch (at) {
            case TopologyOrder.NODE -> node;
            case TopologyOrder.BRICK -> nodes.brick(node) == RowTable.NONE ? nodes.limit() + node : nodes.brick(node);
            case TopologyOrder.RACK -> nodes.rack(node);
            default -> nodes.zone(node);
        };
    }

    /** Returns the number of the extent's segments added so far, including those that already existed. */
    int count() {
        return count;
    }

    /** Returns the row of a segment's chunk, by an index below {@link #count}. */
    int chunk(final int segment) {
        return placed[segment];
    }

    /** Returns how many of the pool's failure domains at topology level {@code at} hold a segment of the extent. */
    int domains(final int at) {
        indexLevel(at);
        return domainsInPool[at];
    }

    /** Returns the number of the extent's segments in a zone. */
    int countInZone(final int zone) {
        int found = 0;
        for (int i = 0; i < count; i++) {
            found += nodes.zone(chunks.node(placed[i])) == zone ? 1 : 0;
        }
        return found;
    }

    /** Returns whether the chunk holds no segment of the extent and, if nodes must differ, neither does its node. */
    boolean isSeparate(final int chunk) {
        for (int i = 0; i < count; i++) {
            if (placed[i] == chunk || (separateNodes && chunks.node(placed[i]) == chunks.node(chunk))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the chunk's failure domain at topology level {@code at} holds no segment of the extent. */
    boolean isAlone(final int chunk, final int at) {
        final int domain = keyOf(at, chunks.node(chunk));
        for (int i = 0; i < count; i++) {
            if (keyOf(at, chunks.node(placed[i])) == domain) {
                return false;
            }
        }
        return true;
    }

    /**
     * Removes from {@code allowed}, at every topology level, the failure domains that hold more of the extent's
     * segments than the chunk's domain.
     */
    void excludeWorse(final Region allowed, final int chunk) {
        for (int at = TopologyOrder.ZONE; at >= TopologyOrder.NODE; at--) {
            excludeWorse(allowed, chunk, at);
        }
    }

    /**
     * Removes from {@code allowed} the failure domains of topology level {@code at} that hold more of the extent's
     * segments than the chunk's domain.
     */
    void excludeWorse(final Region allowed, final int chunk, final int at) {
        excludeBeyond(allowed, at, siblingsInDomain(chunk, at));
    }

    /**
     * Removes from {@code allowed} the failure domains of topology level {@code at} that hold at least as many of the
     * extent's segments as the chunk's domain. Domains that hold none always remain.
     */
    void excludeUnlessBetter(final Region allowed, final int chunk, final int at) {
        excludeBeyond(allowed, at, siblingsInDomain(chunk, at) - 1);
    }

    private void excludeBeyond(final Region allowed, final int at, final int maxSiblings) {
        indexLevel(at);
        for (int i = 0; i < count; i++) {
            if (segmentCounts[at][domainOf[at][i]] > maxSiblings) {
                allowed.exclude(startOf(at, i), endOf(at, i));
            }
        }
    }

    /**
     * Returns whether, at any topology level, the failure domain of {@code chunk} holds more of the extent's segments
     * than that of {@code other}.
     */
    boolean hasMoreSiblings(final int chunk, final int other) {
        for (int at = TopologyOrder.ZONE; at >= TopologyOrder.NODE; at--) {
            if (hasMoreSiblings(chunk, other, at)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether, at topology level {@code at}, the failure domain of {@code chunk} holds more of the extent's
     * segments than that of {@code other}.
     */
    boolean hasMoreSiblings(final int chunk, final int other, final int at) {
        return siblingsInDomain(chunk, at) > siblingsInDomain(other, at);
    }

    private int siblingsInDomain(final int chunk, final int at) {
        final int domain = keyOf(at, chunks.node(chunk));
        int siblings = 0;
        for (int i = 0; i < count; i++) {
            siblings += keyOf(at, chunks.node(placed[i])) == domain ? 1 : 0;
        }
        return siblings;
    }

    /**
     * Starts the search for the next segment's location: sets the region to the allowed chunks in zones that the extent
     * does not use yet.
     */
    void first(final Region allowed) {
        level = TopologyOrder.ZONE;
        bound = NO_BOUND;
        restrict(allowed);
    }

    /**
     * Sets the region to the allowed chunks whose failure domain at {@code lowestLevel} holds no segment of the extent.
     * At NODE level, if segments may share a node, only the occupied chunks are excluded.
     */
    void separate(final Region allowed, final int lowestLevel) {
        level = lowest(lowestLevel);
        bound = NO_BOUND;
        restrict(allowed);
    }

    /**
     * Continues the search at the degree of separation that placed the previous segment, excluding the failure domain
     * that it now occupies.
     */
    void resume() {
        excludeOccupied();
    }

    /**
     * Sets the region to the allowed chunks with the next best failure domain separation. Returns false if none remains
     * at or above {@code lowestLevel}, or if no segment is placed yet, so that there is nothing to relax.
     */
    boolean next(final Region allowed, final int lowestLevel) {
        if (count == 0) {
            return false;
        }
        bound = level == TopologyOrder.ZONE ? NO_BOUND : nextBound(level + 1, bound);
        if (bound == NO_BOUND) {
            if (level == lowest(lowestLevel)) {
                return false;
            }
            level--;
            bound = nextBound(level + 1, 0);
        }
        restrict(allowed);
        return true;
    }

    /**
     * Returns the lowest topology level at which to seek an unused failure domain: {@code lowestLevel}, except that
     * NODE becomes the chunk level if segments may share a node.
     */
    private int lowest(final int lowestLevel) {
        return lowestLevel == TopologyOrder.NODE && !separateNodes ? CHUNK : lowestLevel;
    }

    /**
     * Returns the topology level at which the chunks being searched give the segment a failure domain of its own. It is
     * below NODE if the segment shares a node.
     */
    int level() {
        return level;
    }

    /**
     * Returns the smallest number above {@code beyond} of the extent's segments in any one failure domain of topology
     * level {@code at}, or {@link #NO_BOUND} if no domain holds more than {@code beyond}.
     */
    private int nextBound(final int at, final int beyond) {
        indexLevel(at);
        int next = NO_BOUND;
        for (int i = 0; i < domains[at]; i++) {
            if (segmentCounts[at][i] > beyond && segmentCounts[at][i] < next) {
                next = segmentCounts[at][i];
            }
        }
        return next;
    }

    private void restrict(final Region allowed) {
        region.copy(allowed);
        excludedSegments = 0;
        excludeOccupied();
    }

    /**
     * Removes from the region the failure domain, at the current search level, of each segment that the region does not
     * reflect yet. Removes the enclosing domain instead if that holds more than {@code bound} of the extent's segments.
     */
    private void excludeOccupied() {
        if (level != TopologyOrder.ZONE) {
            indexLevel(level + 1);
        }
        for (; excludedSegments < count; excludedSegments++) {
            if (level != TopologyOrder.ZONE
                    && segmentCounts[level + 1][domainOf[level + 1][excludedSegments]] > bound) {
                region.exclude(startOf(level + 1, excludedSegments), endOf(level + 1, excludedSegments));
            } else if (level != CHUNK) {
                region.exclude(startOf(level, excludedSegments), endOf(level, excludedSegments));
            } else if (positions[excludedSegments] != RowTable.NONE) {
                region.exclude(positions[excludedSegments], positions[excludedSegments] + 1);
            }
        }
    }
}
