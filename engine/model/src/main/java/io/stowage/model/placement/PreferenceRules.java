package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Space;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Selects the best of the feasible chunks for the next segment of an extent. Each step narrows the choice, unless no
 * chunk would be left.
 *
 * @param placed the chunks of the extent's segments so far, existing ones first.
 */
public record PreferenceRules(Cluster cluster, Request request, List<Integer> placed) {
    /**
     * Ranks a chunk by whether it has space for a whole extent, best first. A whole extent is {@code EXTENT_BYTES}, or
     * the segment's size if that is larger.
     */
    public enum FreeSpaceClass {
        /** A whole extent fits without exceeding the high-water mark. */
        WHOLE_BELOW_HIGH_WATER,
        /** A whole extent fits, but exceeds the high-water mark. */
        WHOLE,
        /** Less than a whole extent fits. */
        LESS
    }

    /**
     * Narrows the feasible chunks by all placement preferences. One of the returned chunks is then chosen by random
     * sampling and load.
     */
    public List<Chunk> candidates(final List<Chunk> feasible) {
        if (isRebuiltOnPreferredChunk(feasible)) {
            return List.of(cluster.chunk(request.preferredChunk()));
        }
        final List<Chunk> best = best(feasible);
        return mustTakePreferred(best) ? List.of(cluster.chunk(request.preferredChunk())) : emptiest(best);
    }

    /**
     * Returns whether the request is a rebuild that goes straight to its preferred chunk. It does, however full that
     * chunk is, if the chunk is in {@code feasible} and no other is better by zone or spread.
     */
    public boolean isRebuiltOnPreferredChunk(final List<Chunk> feasible) {
        return request.isReposition()
                && request.protects()
                && spread(inPreferredZone(feasible)).stream().anyMatch(chunk -> chunk.id() == request.preferredChunk());
    }

    /** Returns the best chunks by free space class, then preferred zone, then spread. */
    public List<Chunk> best(final List<Chunk> feasible) {
        return spread(inPreferredZone(inBestFreeSpaceClass(feasible)));
    }

    /**
     * Step 1: keeps the chunks where {@code EXTENT_BYTES}, or the segment if larger, would fit within the high-water
     * mark; if there are none, those where that much fits at all; otherwise all chunks.
     */
    public List<Chunk> inBestFreeSpaceClass(final List<Chunk> chunks) {
        return least(chunks, chunk -> freeSpaceClass(chunk).ordinal());
    }

    public FreeSpaceClass freeSpaceClass(final Chunk chunk) {
        final long whole = Math.max(cluster.settings().value(ConfigKey.EXTENT_BYTES), request.segmentBytes());
        if (request.freeBytes(cluster, chunk) < whole) {
            return FreeSpaceClass.LESS;
        }
        return staysBelow(ConfigKey.HIGH_WATER_PPM, chunk, whole)
                ? FreeSpaceClass.WHOLE_BELOW_HIGH_WATER
                : FreeSpaceClass.WHOLE;
    }

    /**
     * Step 2: keeps the chunks in the preferred zone until it has a majority of the segments (or one of two), and then
     * those in other zones. If the preferred chunk is outside that zone and a segment is still due outside, that
     * segment is placed first. Keeps all chunks if no zone is preferred or none would remain.
     */
    private List<Chunk> inPreferredZone(final List<Chunk> chunks) {
        final int zone = request.preferredZone();
        if (zone == 0) {
            return chunks;
        }
        final int share = request.width() == 2 ? 1 : request.width() / 2 + 1;
        final long there = cluster.segmentsIn(placed, Level.ZONE, zone);
        final boolean lacksElsewhere = placed.size() - there < request.width() - share;
        final boolean startsElsewhere = request.isFirst(placed) && prefersChunkOutside(zone) && lacksElsewhere;
        final boolean goesThere = there < share && !startsElsewhere;
        final List<Chunk> wanted = filter(chunks, chunk -> (chunk.place().zone() == zone) == goesThere);
        return wanted.isEmpty() ? chunks : wanted;
    }

    private boolean prefersChunkOutside(final int zone) {
        final Chunk preferred = cluster.chunks().get(request.preferredChunk());
        return preferred != null
                && preferred.pool() == request.pool()
                && preferred.place().zone() != zone;
    }

    /**
     * Step 3: keeps the chunks in failure domains without a segment of the extent, at the largest level where there are
     * such chunks. Of these, keeps those whose parent domain has the fewest segments. Keeps all if every chunk has a
     * segment.
     */
    List<Chunk> spread(final List<Chunk> chunks) {
        for (final Level level : List.of(Level.ZONE, Level.RACK, Level.BRICK, Level.NODE, Level.CHUNK)) {
            final List<Chunk> unused = filter(chunks, chunk -> segmentsInDomain(chunk, level) == 0);
            if (!unused.isEmpty()) {
                return level == Level.ZONE ? unused : least(unused, chunk -> segmentsInDomain(chunk, level.parent()));
            }
        }
        return chunks;
    }

    private long segmentsInDomain(final Chunk chunk, final Level level) {
        return cluster.segmentsIn(placed, level, chunk.domain(level));
    }

    /**
     * Step 4: returns whether the preferred chunk gets the next segment. That must be the request's first segment, and
     * the chunk must be in {@code best}, not be degraded, and stay at or below {@code LOCALITY_LOAD_PPM}.
     */
    public boolean mustTakePreferred(final List<Chunk> best) {
        return request.isFirst(placed)
                && best.stream()
                        .filter(chunk -> chunk.id() == request.preferredChunk() && !chunk.isDegraded())
                        .anyMatch(chunk -> staysBelow(ConfigKey.LOCALITY_LOAD_PPM, chunk, request.segmentBytes()));
    }

    /**
     * Step 5: if no chunk in {@code best} has space for {@code EXTENT_BYTES}, or for the segment if larger, keeps those
     * with the most free bytes. Otherwise keeps all, and load decides.
     */
    public List<Chunk> emptiest(final List<Chunk> best) {
        final boolean isTight = best.stream().allMatch(chunk -> freeSpaceClass(chunk) == FreeSpaceClass.LESS);
        return isTight ? least(best, chunk -> -request.freeBytes(cluster, chunk)) : best;
    }

    /** Returns whether a chunk, with {@code bytes} added, is filled to at most the share given by the setting. */
    boolean staysBelow(final ConfigKey threshold, final Chunk chunk, final long bytes) {
        final Space space = request.space(chunk);
        return space.allocated() + bytes
                <= cluster.settings().ofPool(chunk.pool()).share(space.capacity(), threshold);
    }

    private static List<Chunk> least(final List<Chunk> chunks, final ToLongFunction<Chunk> measure) {
        final long least = chunks.stream().mapToLong(measure).min().orElse(0);
        return filter(chunks, chunk -> measure.applyAsLong(chunk) == least);
    }

    private static List<Chunk> filter(final List<Chunk> chunks, final Predicate<Chunk> wanted) {
        return chunks.stream().filter(wanted).toList();
    }
}
