package io.stowage.model.placement;

import io.stowage.codecs.Tier;
import io.stowage.model.space.LimitRules;
import io.stowage.model.space.SegmentKind;
import io.stowage.model.space.Space;
import java.util.List;

/**
 * What is asked for one extent. Chunks are named by their ids, and 0 stands for none.
 *
 * @param segments      that are asked for.
 * @param protects      for a rebuilt segment or a temporary replica.
 * @param preferredZone as in {@link Place#zone}.
 * @param formerPlace   the chunk that lost the segment which is rebuilt; it is among the excluded ones.
 * @param existing      chunks of the segments that the extent has already.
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
        int formerPlace,
        List<Integer> excluded,
        List<Integer> existing) {

    /** Segments that the extent has afterwards. */
    public int width() {
        return existing.size() + segments;
    }

    public Tier tier() {
        return kind.tier();
    }

    /** The tier of a chunk that is asked for. */
    public Space space(final Chunk chunk) {
        return chunk.space(tier());
    }

    /** The largest segment of this kind that fits on a chunk within every limit of space. */
    public long room(final Cluster cluster, final Chunk chunk) {
        return new LimitRules(cluster.settings(), kind, protects, isReposition).room(space(chunk));
    }

    /** Whether nothing but the existing segments is placed yet. */
    public boolean isFirst(final List<Integer> placed) {
        return placed.size() == existing.size();
    }
}
