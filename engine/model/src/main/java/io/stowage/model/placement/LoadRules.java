package io.stowage.model.placement;

import static io.stowage.codecs.ConfigKey.OVERSUBSCRIPTION_PPM;
import static io.stowage.codecs.ConfigKey.PRIORITIZED_SHARE_PPM;
import static io.stowage.codecs.ConfigKey.THIN_AMPLE_PPM;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Space;
import java.util.Comparator;
import java.util.List;

/**
 * Which of the candidates that were drawn is the less loaded, were each given the segment.
 *
 * @param cluster as it is before the extent's first segment: all of them go by the same measure.
 */
public record LoadRules(Cluster cluster, Request request) {
    private static final long MIB = 1 << 20;

    /** The winner first. Of equals, the one that was drawn first wins. */
    public Comparator<Chunk> lighterFirst() {
        return Comparator.comparingInt(this::running)
                .thenComparingDouble(this::prioritizedShare)
                .thenComparingDouble(
                        request.kind().isThin() && !isPoolAmple() ? this::promisedShare : this::filledShare);
    }

    /** What protects data should be written soon, so it goes where the fewest commands run. */
    private int running(final Chunk chunk) {
        return request.protects() ? chunk.running() : 0;
    }

    private double prioritizedShare(final Chunk chunk) {
        final Space space = request.space(chunk);
        return request.kind().hasPrioritizedLimit()
                ? shareOfLimit(space.prioritized(), space, PRIORITIZED_SHARE_PPM)
                : 0;
    }

    /** Allocated / capacity by the health score, in whole MiB; the segment is rounded up, so that it always counts. */
    private double filledShare(final Chunk chunk) {
        final Space space = request.space(chunk);
        final long allocatedMib = space.allocated() / MIB + Math.ceilDiv(request.segmentBytes(), MIB);
        return (double) allocatedMib / Math.max(1, chunk.weighed(space.capacity()) / MIB);
    }

    /** Where space is scarce, sparse thin segments that may fill up should not meet on one chunk. */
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
