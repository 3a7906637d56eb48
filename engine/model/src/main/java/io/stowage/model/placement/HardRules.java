package io.stowage.model.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which chunks may take the next segment of an extent. {@code placed} are the chunks of its segments so far, existing ones first. */
public record HardRules(Cluster cluster, Request request) {
    /** A rebuilt segment may stand where it was lost only if it can stand nowhere else: the disk may be a new one. */
    public List<Chunk> feasible(final List<Integer> placed) {
        final List<Chunk> feasible = cluster.chunks().values().stream()
                .filter(chunk -> fits(chunk) && allows(chunk, placed))
                .toList();
        final List<Chunk> elsewhere = feasible.stream()
                .filter(chunk -> chunk.id() != request.formerPlace())
                .toList();
        return elsewhere.isEmpty() ? feasible : elsewhere;
    }

    /** Whether the segment stays within every limit of space. */
    public boolean fits(final Chunk chunk) {
        return request.room(cluster, chunk) >= request.segmentBytes();
    }

    /** Whether a chunk keeps all rules but those of space. */
    public boolean allows(final Chunk chunk, final List<Integer> placed) {
        return brokenBy(chunk, placed).isEmpty();
    }

    /** The first rule that a chunk breaks, in words, space aside; empty: none. */
    public String brokenBy(final Chunk chunk, final List<Integer> placed) {
        if (!chunk.isReady()) {
            return "it is not ready for new segments";
        }
        if (chunk.pool() != request.pool()) {
            return "it is in pool " + chunk.pool();
        }
        if (!request.space(chunk).offered()) {
            return "it does not offer the tier";
        }
        if (request.excluded().contains(chunk.id()) && chunk.id() != request.formerPlace()) {
            return "it is excluded";
        }
        final Level apart = cluster.apart();
        for (final Integer id : placed) {
            final Chunk other = cluster.chunks().get(id);
            if (other != null && other.domain(apart) == chunk.domain(apart)) {
                return "it shares a " + (id == chunk.id() ? "chunk" : "node") + " with " + id;
            }
        }
        return strictLevel(placed)
                .filter(level -> shares(chunk, placed, level))
                .map(level -> "it shares a " + level)
                .orElse("");
    }

    /** Whether a chunk is there for such requests at all, whatever its space and the extent. */
    public boolean isOffered(final Chunk chunk) {
        return chunk.isReady()
                && chunk.pool() == request.pool()
                && request.space(chunk).offered();
    }

    /**
     * Strict spread wants a new zone as long as the pool has one, then a new rack, then a new brick. The pool has the domains of
     * all its registered chunks, whatever their state, space and tiers. Where a zone is preferred, zones may be shared.
     */
    private Optional<Level> strictLevel(final List<Integer> placed) {
        if (!request.isStrict()) {
            return Optional.empty();
        }
        return Stream.of(Level.ZONE, Level.RACK, Level.BRICK)
                .filter(level -> level != Level.ZONE || request.preferredZone() == 0)
                .filter(level ->
                        cluster.inPool(request.pool()).stream().anyMatch(chunk -> !shares(chunk, placed, level)))
                .findFirst();
    }

    private boolean shares(final Chunk chunk, final List<Integer> placed, final Level level) {
        return cluster.segmentsIn(placed, level, chunk.domain(level)) > 0;
    }

    /** The most segments that an extent can get: the request must be granted if that is enough. */
    public List<Integer> mostSegments(final List<Integer> placed) {
        return mostSegments(
                cluster.chunks().values().stream().filter(this::fits).toList(), placed);
    }

    /**
     * The most segments that an extent can get on some chunks, whatever their space. Each takes a domain of its own out of the way
     * of the next ones, and domains of one level do not overlap: whichever chunk is taken, no other domain is lost. So any order
     * finds the most.
     */
    public List<Integer> mostSegments(final List<Chunk> chunks, final List<Integer> placed) {
        final List<Integer> all = new ArrayList<>(placed);
        Optional<Chunk> next;
        do {
            next = chunks.stream().filter(chunk -> allows(chunk, all)).findFirst();
            next.ifPresent(chunk -> all.add(chunk.id()));
        } while (next.isPresent());
        return all.subList(placed.size(), all.size());
    }
}
