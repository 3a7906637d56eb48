package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Settings;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** A cluster at one moment: its settings, and all registered chunks by their ids. */
public record Cluster(Settings settings, SequencedMap<Integer, Chunk> chunks) {
    public Chunk chunk(final int id) {
        return Objects.requireNonNull(chunks.get(id), () -> "unknown chunk " + id);
    }

    /** Returns the chunks of a pool, in any state. */
    public List<Chunk> inPool(final int pool) {
        return chunks.values().stream().filter(chunk -> chunk.pool() == pool).toList();
    }

    /**
     * Returns the level of the domain that two segments of an extent must not share: node, or chunk with
     * {@code MIN_SPREAD = CHUNK}.
     */
    public Level hostLevel() {
        return settings.value(ConfigKey.MIN_SPREAD) == 1 ? Level.NODE : Level.CHUNK;
    }

    /**
     * Counts the segments in the failure domain whose ID is {@code domain}. {@code placed} holds the chunk ID of each
     * segment; unregistered chunks are ignored.
     */
    long segmentsIn(final List<Integer> placed, final Level level, final int domain) {
        long segments = 0;
        for (final Integer id : placed) {
            final Chunk chunk = chunks.get(id);
            segments += chunk != null && chunk.domain(level) == domain ? 1 : 0;
        }
        return segments;
    }
}
