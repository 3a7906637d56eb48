package io.stowage.model.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.space.Space;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Which of the feasible chunks are the best for the next segment of an extent. Each step narrows the choice, unless nothing would be
 * left.
 *
 * @param placed chunks of the extent's segments so far, existing ones first.
 */
public record PreferenceRules(Cluster cluster, Request request, List<Integer> placed) {
    /** How much room a chunk has, best first. */
    public enum Room {
        /** For a whole extent, and it stays at or below the high-water mark. */
        WHOLE_BELOW_HIGH_WATER,
        /** For a whole extent. */
        WHOLE,
        /** For less. */
        LESS
    }

    /** The chunks among which chance and {@link LoadRules load} decide. */
    public List<Chunk> candidates(final List<Chunk> feasible) {
        if (isRenewedInPlace(feasible)) {
            return List.of(cluster.chunk(request.preferredChunk()));
        }
        final List<Chunk> best = best(feasible);
        return mustTakePreferred(best) ? List.of(cluster.chunk(request.preferredChunk())) : roomiest(best);
    }

    /** Before all steps: a rebuilt segment goes to the chunk that it prefers, however full, unless another one is better by zone or spread. */
    public boolean isRenewedInPlace(final List<Chunk> feasible) {
        return request.isReposition()
                && request.protects()
                && spread(inPreferredZone(feasible)).stream().anyMatch(chunk -> chunk.id() == request.preferredChunk());
    }

    /** The best by room, then zone, then spread. */
    public List<Chunk> best(final List<Chunk> feasible) {
        return spread(inPreferredZone(roomy(feasible)));
    }

    /** Step 1: the chunks of the best class of room. */
    public List<Chunk> roomy(final List<Chunk> chunks) {
        return least(chunks, chunk -> room(chunk).ordinal());
    }

    public Room room(final Chunk chunk) {
        final long whole = Math.max(cluster.settings().value(ConfigKey.EXTENT_BYTES), request.segmentBytes());
        if (request.room(cluster, chunk) < whole) {
            return Room.LESS;
        }
        return staysBelow(ConfigKey.HIGH_WATER_PPM, chunk, whole) ? Room.WHOLE_BELOW_HIGH_WATER : Room.WHOLE;
    }

    /**
     * Step 2: the preferred zone until it has the majority (of two segments one), then the others. A preferred chunk outside of it
     * gets one of the segments that belong elsewhere, so the extent starts there.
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
        final List<Chunk> wanted = those(chunks, chunk -> (chunk.place().zone() == zone) == goesThere);
        return wanted.isEmpty() ? chunks : wanted;
    }

    private boolean prefersChunkOutside(final int zone) {
        final Chunk preferred = cluster.chunks().get(request.preferredChunk());
        return preferred != null
                && preferred.pool() == request.pool()
                && preferred.place().zone() != zone;
    }

    /** Step 3: the largest domain without a segment of the extent; of these, where the domain around it has the fewest. */
    List<Chunk> spread(final List<Chunk> chunks) {
        for (final Level level : List.of(Level.ZONE, Level.RACK, Level.BRICK, Level.NODE, Level.CHUNK)) {
            final List<Chunk> unused = those(chunks, chunk -> segmentsBeside(chunk, level) == 0);
            if (!unused.isEmpty()) {
                return level == Level.ZONE ? unused : least(unused, chunk -> segmentsBeside(chunk, level.around()));
            }
        }
        return chunks;
    }

    private long segmentsBeside(final Chunk chunk, final Level level) {
        return cluster.segmentsIn(placed, level, chunk.domain(level));
    }

    /** Step 4: the preferred chunk gets the first segment, if it is still among the best, well, and not too full. */
    public boolean mustTakePreferred(final List<Chunk> best) {
        return request.isFirst(placed)
                && best.stream()
                        .filter(chunk -> chunk.id() == request.preferredChunk() && !chunk.isAiling())
                        .anyMatch(chunk -> staysBelow(ConfigKey.LOCALITY_LOAD_PPM, chunk, request.segmentBytes()));
    }

    /** Step 5: the most room, where no chunk holds a whole extent; else all, for the load decides. */
    public List<Chunk> roomiest(final List<Chunk> best) {
        final boolean isTight = best.stream().allMatch(chunk -> room(chunk) == Room.LESS);
        return isTight ? least(best, chunk -> -request.room(cluster, chunk)) : best;
    }

    /** Whether a chunk, with some more bytes, is filled to at most the share that a setting names. */
    boolean staysBelow(final ConfigKey threshold, final Chunk chunk, final long bytes) {
        final Space space = request.space(chunk);
        return space.allocated() + bytes <= cluster.settings().share(space.capacity(), threshold);
    }

    private static List<Chunk> least(final List<Chunk> chunks, final ToLongFunction<Chunk> measure) {
        final long least = chunks.stream().mapToLong(measure).min().orElse(0);
        return those(chunks, chunk -> measure.applyAsLong(chunk) == least);
    }

    private static List<Chunk> those(final List<Chunk> chunks, final Predicate<Chunk> wanted) {
        return chunks.stream().filter(wanted).toList();
    }
}
