package io.stowage.model.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The constraints that determine which chunks may take the next segment of an extent. In all methods, {@code placed}
 * lists the chunks of the extent's segments so far, existing ones first.
 */
public record HardRules(Cluster cluster, Request request) {
    /**
     * Returns the chunks that may take the extent's next segment, given the chunk IDs of the segments already
     * {@code placed}. For a rebuild, the chunk that lost the segment (its disk may have been replaced) is included only
     * if no other chunk qualifies.
     */
    public List<Chunk> feasible(final List<Integer> placed) {
        final List<Chunk> feasible = cluster.chunks().values().stream()
                .filter(chunk -> fits(chunk) && allows(chunk, placed))
                .toList();
        final List<Chunk> elsewhere = feasible.stream()
                .filter(chunk -> chunk.id() != request.formerChunk())
                .toList();
        return elsewhere.isEmpty() ? feasible : elsewhere;
    }

    /** Returns whether the segment stays within all space limits of the chunk. */
    public boolean fits(final Chunk chunk) {
        return request.freeBytes(cluster, chunk) >= request.segmentBytes();
    }

    /**
     * Returns whether the chunk may take the extent's next segment, ignoring free space. {@code placed} holds the chunk
     * IDs of the extent's segments so far.
     */
    public boolean allows(final Chunk chunk, final List<Integer> placed) {
        return firstViolation(chunk, placed).isEmpty();
    }

    /**
     * Describes the first placement rule, other than a space limit, that bars the chunk from taking the next segment;
     * empty if none does. {@code placed} holds the chunk IDs of the extent's segments so far.
     */
    public String firstViolation(final Chunk chunk, final List<Integer> placed) {
        if (!chunk.isReady()) {
            return "it is not ready for new segments";
        }
        if (chunk.pool() != request.pool()) {
            return "it is in pool " + chunk.pool();
        }
        if (!request.space(chunk).offered()) {
            return "it does not offer the tier";
        }
        if (request.excluded().contains(chunk.id()) && chunk.id() != request.formerChunk()) {
            return "it is excluded";
        }
        final Level hostLevel = cluster.hostLevel();
        for (final Integer id : placed) {
            final Chunk other = cluster.chunks().get(id);
            if (other != null && other.domain(hostLevel) == chunk.domain(hostLevel)) {
                return "it shares a " + (id == chunk.id() ? "chunk" : "node") + " with " + id;
            }
        }
        return strictLevel(placed)
                .filter(level -> shares(chunk, placed, level))
                .map(level -> "it shares a " + level)
                .orElse("");
    }

    /**
     * Returns whether a chunk is in use, healthy and not isolated, is in the requested pool and offers the requested
     * tier. Ignores free space, exclusions and the extent's other segments.
     */
    public boolean isOffered(final Chunk chunk) {
        return chunk.isReady()
                && chunk.pool() == request.pool()
                && request.space(chunk).offered();
    }

    /**
     * Returns the largest of zone, rack and brick at which the pool has a domain without any {@code placed} segment;
     * strict spread requires such a domain. Empty if there is none or the request is not strict. All registered chunks
     * of the pool count, regardless of state, space and tiers. The zone level is skipped if a zone is preferred.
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

    /**
     * Returns the IDs of a largest set of chunks that could all, at the same time, take one more segment of the extent
     * each, beyond those already {@code placed}. The engine must grant the request if the set is large enough.
     */
    public List<Integer> mostSegments(final List<Integer> placed) {
        return mostSegments(
                cluster.chunks().values().stream().filter(this::fits).toList(), placed);
    }

    /**
     * Returns the IDs of a largest subset of {@code chunks} that can take further segments, ignoring free space. A
     * greedy choice is optimal in any order, because each segment uses up one domain and the domains of a level do not
     * overlap.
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
