package io.stowage.engine.placement;

import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Place;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * The numbers of distinct zones, racks and bricks that an extent covers. A new zone is also a new rack and brick, so
 * all three can be maximised together: each level gains one domain per new segment until the candidates offer no unused
 * one.
 */
record BestSpread(long zones, long racks, long bricks) {
    /**
     * Returns the most zones, racks and bricks that an extent on the chunks {@code placed} can cover after adding
     * {@code segments} more segments on {@code candidates}.
     */
    static BestSpread reachable(
            final ClusterState cluster, final List<Chunk> candidates, final List<Integer> placed, final int segments) {
        return new BestSpread(
                reachable(cluster, candidates, placed, segments, Place::zone),
                reachable(cluster, candidates, placed, segments, Place::rack),
                reachable(cluster, candidates, placed, segments, Place::brick));
    }

    private static long reachable(
            final ClusterState cluster,
            final List<Chunk> candidates,
            final List<Integer> placed,
            final int segments,
            final ToIntFunction<Place> domain) {
        final Set<Integer> used = domains(cluster, placed, domain);
        final long fresh = candidates.stream()
                .map(chunk -> domain.applyAsInt(chunk.place()))
                .filter(id -> !used.contains(id))
                .distinct()
                .count();
        return used.size() + Math.min(segments, fresh);
    }

    /** Counts the distinct zones, racks and bricks of the chunks whose IDs are in {@code placed}. */
    static BestSpread of(final ClusterState cluster, final List<Integer> placed) {
        return new BestSpread(
                domains(cluster, placed, Place::zone).size(),
                domains(cluster, placed, Place::rack).size(),
                domains(cluster, placed, Place::brick).size());
    }

    private static Set<Integer> domains(
            final ClusterState cluster, final List<Integer> placed, final ToIntFunction<Place> domain) {
        final Set<Integer> domains = new HashSet<>();
        placed.forEach(id -> domains.add(domain.applyAsInt(cluster.chunk(id).place())));
        return domains;
    }
}
