package io.stowage.model.placement;

import io.stowage.codecs.Health;
import java.util.ArrayList;
import java.util.List;

/**
 * The spread guard: a segment stays out of a failure domain whose loss would then destroy the extent, as long as the
 * remaining segments fit elsewhere. It applies from feature level 9. In all methods, {@code placed} lists the chunks of
 * the extent's segments so far, existing ones first.
 *
 * @param dataSegments the segments that the extent needs to be read: k of an erasure code, or 1 for replicas.
 */
public record SpreadGuardRules(Cluster cluster, Request request, int dataSegments) {
    /**
     * Narrows {@code feasible} to the domains that can take another segment, at the largest level where the remaining
     * segments fit in such domains. Returns it unchanged if there is no such level.
     */
    public List<Chunk> among(final List<Chunk> feasible, final List<Integer> placed) {
        for (final Level level : List.of(Level.ZONE, Level.RACK, Level.BRICK, Level.NODE)) {
            final List<Chunk> safe = feasible.stream()
                    .filter(chunk -> isSafe(chunk, placed, level))
                    .toList();
            if (canProtect(level) && restFits(placed, level) && !safe.isEmpty()) {
                return safe;
            }
        }
        return feasible;
    }

    /** Returns how many segments the extent can lose. Lost replicas lower that, but lost shards will be rebuilt. */
    public int tolerance() {
        final int lost = request.existing().size() - intact(request.existing()).size();
        return request.width() - dataSegments - (dataSegments == 1 ? lost : 0);
    }

    /** Returns whether the pool has enough domains of a level, also for the share of a preferred zone. */
    private boolean canProtect(final Level level) {
        final List<Chunk> pool = cluster.inPool(request.pool());
        final List<Chunk> preferred = pool.stream()
                .filter(chunk -> chunk.place().zone() == request.preferredZone())
                .toList();
        final int share = request.width() == 2 ? 1 : request.width() / 2 + 1;
        return level == Level.NODE
                || (domains(pool, level) * tolerance() >= tolerance() + dataSegments
                        && (preferred.isEmpty() || domains(preferred, level) * tolerance() >= share));
    }

    private static long domains(final List<Chunk> chunks, final Level level) {
        return chunks.stream().map(chunk -> chunk.domain(level)).distinct().count();
    }

    /** A greedy choice is optimal in any order, because hosts lie within domains. */
    private boolean restFits(final List<Integer> placed, final Level level) {
        final HardRules rules = new HardRules(cluster, request);
        final List<Integer> all = new ArrayList<>(placed);
        for (final Chunk chunk : cluster.chunks().values()) {
            if (rules.isOffered(chunk)
                    && rules.fits(chunk)
                    && !request.excluded().contains(chunk.id())
                    && cluster.segmentsIn(all, cluster.hostLevel(), chunk.domain(cluster.hostLevel())) == 0
                    && isSafe(chunk, all, level)) {
                all.add(chunk.id());
            }
        }
        return all.size() >= request.width();
    }

    /**
     * Returns whether a chunk can take a segment beside those {@code placed}. An unlocated node could
     * be in any rack, so it is never safe, and its segments count against every rack and zone.
     */
    private boolean isSafe(final Chunk chunk, final List<Integer> placed, final Level level) {
        final List<Integer> intact = intact(placed);
        if (level.compareTo(Level.RACK) < 0 || tolerance() <= 0) {
            return cluster.segmentsIn(intact, level, chunk.domain(level)) < tolerance();
        }
        final List<Integer> located = intact.stream()
                .filter(id -> !cluster.chunks().containsKey(id)
                        || !cluster.chunk(id).place().isUnlocated())
                .toList();
        final int limit = Math.max(1, tolerance() - (intact.size() - located.size()));
        return !chunk.place().isUnlocated() && cluster.segmentsIn(located, level, chunk.domain(level)) < limit;
    }

    private List<Integer> intact(final List<Integer> placed) {
        return placed.stream()
                .filter(id ->
                        !cluster.chunks().containsKey(id) || cluster.chunk(id).health() != Health.LOST)
                .toList();
    }
}
