package io.stowage.engine.placement;

import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Limits;

/**
 * Counts an extent's segments in each failure domain of one level. A domain is identified by its first position in the
 * pool. Segments in domains that have no chunk in the pool are not recorded, because they restrict no choice.
 */
final class DomainCounts {
    private final ChunkTable chunks;
    private final TopologyOrder order;
    private final int[] starts = new int[Limits.MAX_PLACED];
    private final int[] counts = new int[Limits.MAX_PLACED];
    private int domains;
    private int pool;
    private int level;

    DomainCounts(final ChunkTable chunks, final TopologyOrder order) {
        this.chunks = chunks;
        this.order = order;
    }

    /** Starts an extent with no segments, for the domains of a {@link TopologyOrder} level. */
    void clear(final int poolRow, final int topologyLevel) {
        pool = poolRow;
        level = topologyLevel;
        domains = 0;
    }

    /** Counts a segment on a chunk, which may be in another pool. */
    void add(final int chunk) {
        final boolean isInPool = chunks.pool(chunk) == pool;
        final int start =
                isInPool ? order.start(order.position(chunk), level) : order.startOf(pool, chunks.node(chunk), level);
        if (!isInPool && start == order.endOf(pool, chunks.node(chunk), level)) {
            return;
        }
        final int domain = find(start);
        if (domain == domains) {
            starts[domains] = start;
            counts[domains++] = 0;
        }
        counts[domain]++;
    }

    /** Returns the number of segments in the domain of a position. */
    int at(final int position) {
        final int domain = find(order.start(position, level));
        return domain == domains ? 0 : counts[domain];
    }

    /** Returns the most segments in any domain. */
    int largest() {
        int largest = 0;
        for (int domain = 0; domain < domains; domain++) {
            largest = Math.max(largest, counts[domain]);
        }
        return largest;
    }

    /** Excludes the domains that hold {@code limit} segments or more. */
    void excludeFull(final Region region, final int limit) {
        if (limit == 0) {
            region.exclude(order.poolStart(pool), order.poolEnd(pool));
        }
        for (int domain = 0; domain < domains; domain++) {
            if (counts[domain] >= limit) {
                region.exclude(starts[domain], order.end(starts[domain], level));
            }
        }
    }

    private int find(final int start) {
        int domain = 0;
        while (domain < domains && starts[domain] != start) {
            domain++;
        }
        return domain;
    }
}
