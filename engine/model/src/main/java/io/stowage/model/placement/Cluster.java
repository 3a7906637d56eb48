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

    /** The chunks of a pool, whatever their state. */
    public List<Chunk> inPool(final int pool) {
        return chunks.values().stream().filter(chunk -> chunk.pool() == pool).toList();
    }

    /** What two segments of an extent never share: a node, or with {@code MIN_SPREAD = CHUNK} a chunk. */
    public Level apart() {
        return settings.value(ConfigKey.MIN_SPREAD) == 1 ? Level.NODE : Level.CHUNK;
    }

    /** How many of the segments on these chunks stand in a domain. One on a chunk that is not registered stands nowhere. */
    long segmentsIn(final List<Integer> placed, final Level level, final int domain) {
        long segments = 0;
        for (final Integer id : placed) {
            final Chunk chunk = chunks.get(id);
            segments += chunk != null && chunk.domain(level) == domain ? 1 : 0;
        }
        return segments;
    }
}
