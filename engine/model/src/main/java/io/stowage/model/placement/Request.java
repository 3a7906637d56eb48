package io.stowage.model.placement;

import io.stowage.codecs.Tier;
import io.stowage.model.space.LimitRules;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Space;
import java.util.List;

/**
 * A placement request for one extent. Chunks are given by ID, and 0 means none.
 *
 * @param segments the number of segments to place.
 * @param protects true for a rebuilt segment or a temporary replica.
 * @param preferredZone as in {@link Place#zone}.
 * @param formerChunk the chunk that lost the segment being rebuilt; it is also in {@code excluded}.
 * @param existing the chunks of the segments that the extent already has.
 */
public record Request(
        int pool,
        SegmentKind kind,
        int segments,
        long segmentBytes,
        boolean protects,
        boolean isReposition,
        boolean isStrict,
        int preferredChunk,
        int preferredZone,
        int formerChunk,
        List<Integer> excluded,
        List<Integer> existing) {

    /** Returns the number of segments that the extent has once the request is granted. */
    public int width() {
        return existing.size() + segments;
    }

    public Tier tier() {
        return kind.tier();
    }

    /** Returns the chunk's space figures for the requested tier. */
    public Space space(final Chunk chunk) {
        return chunk.space(tier());
    }

    /**
     * Returns the size in bytes of the largest segment of this kind that would fit within all space limits of the
     * chunk; negative if one is already exceeded.
     */
    public long freeBytes(final Cluster cluster, final Chunk chunk) {
        return new LimitRules(cluster.settings().ofPool(chunk.pool()), kind, protects, isReposition)
                .freeBytes(space(chunk));
    }

    /**
     * Returns whether the request has placed no segment yet: {@code placed} holds only the extent's existing segments.
     */
    public boolean isFirst(final List<Integer> placed) {
        return placed.size() == existing.size();
    }
}
