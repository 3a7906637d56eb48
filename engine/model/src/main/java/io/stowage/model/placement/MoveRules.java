package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The rules for choosing the destination of a segment that is moved off a chunk.
 *
 * @param request a request without a preferred zone, whose existing segments are the siblings.
 */
public record MoveRules(Cluster cluster, Request request, Chunk source) {
    /**
     * Returns whether, on this chunk, the segment would share each failure domain with no more siblings than it does at
     * its source. An unlocated node could share any.
     */
    public boolean keepsSpread(final Chunk chunk) {
        return (!chunk.place().isUnlocated() || source.place().isUnlocated())
                && Stream.of(Level.values())
                        .allMatch(level -> siblingsInDomain(chunk, level) <= siblingsInDomain(source, level));
    }

    /**
     * Returns the best destinations among {@code destinations}: chunks that are not degraded and preserve the spread,
     * narrowed to the best by spread, and then to the emptiest.
     */
    public List<Chunk> best(final List<Chunk> destinations, final ToDoubleFunction<Chunk> fill) {
        final List<Chunk> spread = new PreferenceRules(cluster, request, request.existing())
                .spread(destinations.stream()
                        .filter(chunk -> !chunk.isDegraded() && keepsSpread(chunk))
                        .toList());
        final double least = spread.stream().mapToDouble(fill).min().orElse(0);
        return spread.stream()
                .filter(chunk -> fill.applyAsDouble(chunk) == least)
                .toList();
    }

    /**
     * Returns the chunks that an evacuation must prefer, from feature level 4, to {@code lowering}, a destination that
     * worsens the spread over failure domains. Each can take the segment, is not degraded, preserves the spread, and
     * stays below the high-water mark if {@code lowering} does. A
     * {@link Chunk#isTemporarilyUnavailable temporarily unavailable} chunk qualifies only if the source
     * {@link #mayWait may wait}.
     */
    public List<Chunk> preferredOver(final Chunk lowering) {
        final HardRules rules = new HardRules(cluster, request);
        return cluster.inPool(request.pool()).stream()
                .filter(chunk -> chunk.isReady() || (chunk.isTemporarilyUnavailable() && mayWait()))
                .filter(chunk -> rules.firstViolation(chunk.asHealthy(), request.existing())
                                .isEmpty()
                        && rules.fits(chunk))
                .filter(chunk -> !chunk.isDegraded() && !chunk.place().isUnlocated() && keepsSpread(chunk))
                .filter(chunk -> staysBelowHighWater(chunk) || !staysBelowHighWater(lowering))
                .toList();
    }

    /**
     * Returns whether the move may wait for a temporarily unavailable destination. It may if the source chunk is
     * HEALTHY, is not isolated for a degraded network, and has a health score above 0.
     */
    public boolean mayWait() {
        return source.health() == Health.HEALTHY && source.isolation() != Isolation.SUBHEALTH && source.score() > 0;
    }

    private boolean staysBelowHighWater(final Chunk chunk) {
        return new PreferenceRules(cluster, request, request.existing())
                .staysBelow(ConfigKey.HIGH_WATER_PPM, chunk, request.segmentBytes());
    }

    private long siblingsInDomain(final Chunk chunk, final Level level) {
        return cluster.segmentsIn(request.existing(), level, chunk.domain(level));
    }
}
