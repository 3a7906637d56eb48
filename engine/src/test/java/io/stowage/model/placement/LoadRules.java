package io.stowage.model.placement;

import static io.stowage.codecs.ConfigKey.OVERSUBSCRIPTION_PPM;
import static io.stowage.codecs.ConfigKey.PRIORITIZED_SHARE_PPM;
import static io.stowage.codecs.ConfigKey.THIN_AMPLE_PPM;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Space;
import java.util.Comparator;
import java.util.List;

/**
 * Compares randomly sampled candidate chunks by the load that each would have with the new segment.
 *
 * @param cluster the state before the extent's first segment is placed, so that all its segments use the same load
 *     metric.
 */
public record LoadRules(Cluster cluster, Request request) {
    private static final long MIB = 1 << 20;

    /**
     * Orders chunks by the load that each would have with the new segment, lowest first. A rebuild or temporary replica
     * compares running commands first; pinned data then compares the used share of the prioritized limit. The last key
     * is the fill ratio or, for a thin segment when space is scarce, the used share of the oversubscription limit if
     * that is higher. In a tie, the chunk that was sampled first wins.
     */
    public Comparator<Chunk> lighterFirst() {
        return Comparator.comparingInt(this::running)
                .thenComparingDouble(this::prioritizedShare)
                .thenComparingDouble(
                        request.kind().isThin() && !isPoolAmple() ? this::promisedShare : this::filledShare);
    }

    /**
     * Returns the number of commands running on the chunk if the request is for a rebuild or temporary replica, which
     * should avoid busy chunks; otherwise 0.
     */
    private int running(final Chunk chunk) {
        return request.protects() ? chunk.running() : 0;
    }

    private double prioritizedShare(final Chunk chunk) {
        final Space space = request.space(chunk);
        return request.kind().hasPrioritizedLimit()
                ? shareOfLimit(space.prioritized(), space, PRIORITIZED_SHARE_PPM)
                : 0;
    }

    /**
     * Returns allocated space, including the new segment, divided by health-weighted capacity. Both are in whole MiB;
     * the segment is rounded up so that it always counts.
     */
    private double filledShare(final Chunk chunk) {
        final Space space = request.space(chunk);
        final long allocatedMib = space.allocated() / MIB + Math.ceilDiv(request.segmentBytes(), MIB);
        return (double) allocatedMib / Math.max(1, chunk.weightedCapacity(space.capacity()) / MIB);
    }

    /**
     * Returns the larger of two ratios that the chunk would have with the new segment: allocated space to
     * health-weighted capacity, and nominal space to the oversubscription limit. When space is scarce, this keeps
     * sparse thin segments, which may grow, from accumulating on one chunk.
     */
    private double promisedShare(final Chunk chunk) {
        final Space space = request.space(chunk);
        return Math.max(filledShare(chunk), shareOfLimit(space.nominal(), space, OVERSUBSCRIPTION_PPM));
    }

    private boolean isPoolAmple() {
        final List<Space> pool =
                cluster.inPool(request.pool()).stream().map(request::space).toList();
        final long capacity = pool.stream().mapToLong(Space::capacity).sum();
        return pool.stream().mapToLong(Space::allocated).sum()
                <= cluster.settings().share(capacity, THIN_AMPLE_PPM);
    }

    private double shareOfLimit(final long bytes, final Space space, final ConfigKey limit) {
        return (double) (bytes + request.segmentBytes()) / cluster.settings().share(space.capacity(), limit);
    }
}
