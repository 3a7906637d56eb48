package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Where a segment goes that is moved off a chunk.
 *
 * @param request whose existing segments are the siblings, and which prefers no zone.
 */
public record MoveRules(Cluster cluster, Request request, Chunk source) {
    /** Whether the segment meets no more of its siblings on a chunk than now: in its zone, its rack, its brick, and on its node. */
    public boolean keepsSpread(final Chunk chunk) {
        return Stream.of(Level.values()).allMatch(level -> met(chunk, level) <= met(source, level));
    }

    /** Of the chunks that may gain it, those that are well and keep the spread; of these the best by spread; of these the emptiest. */
    public List<Chunk> best(final List<Chunk> gaining, final ToDoubleFunction<Chunk> fill) {
        final List<Chunk> spread = new PreferenceRules(cluster, request, request.existing())
                .spread(gaining.stream()
                        .filter(chunk -> !chunk.isAiling() && keepsSpread(chunk))
                        .toList());
        final double least = spread.stream().mapToDouble(fill).min().orElse(0);
        return spread.stream()
                .filter(chunk -> fill.applyAsDouble(chunk) == least)
                .toList();
    }

    /**
     * Of an evacuation, from level 4 on: the chunks for whose sake it does not go to one that lowers the spread. They are well, keep the spread and have
     * as good room; they take the segment now, or are {@link Chunk#isAway away} while the source {@link #mayWait may wait}.
     */
    public List<Chunk> ratherThan(final Chunk lowering) {
        final HardRules rules = new HardRules(cluster, request);
        return cluster.inPool(request.pool()).stream()
                .filter(chunk -> chunk.isReady() || (chunk.isAway() && mayWait()))
                .filter(chunk ->
                        rules.brokenBy(chunk.back(), request.existing()).isEmpty() && rules.fits(chunk))
                .filter(chunk -> !chunk.isAiling() && keepsSpread(chunk))
                .filter(chunk -> staysBelowHighWater(chunk) || !staysBelowHighWater(lowering))
                .toList();
    }

    /** Whether the segment is safe where it is. */
    public boolean mayWait() {
        return source.health() == Health.HEALTHY && source.isolation() != Isolation.SUBHEALTH && source.score() > 0;
    }

    private boolean staysBelowHighWater(final Chunk chunk) {
        return new PreferenceRules(cluster, request, request.existing())
                .staysBelow(ConfigKey.HIGH_WATER_PPM, chunk, request.segmentBytes());
    }

    private long met(final Chunk chunk, final Level level) {
        return cluster.segmentsIn(request.existing(), level, chunk.domain(level));
    }
}
