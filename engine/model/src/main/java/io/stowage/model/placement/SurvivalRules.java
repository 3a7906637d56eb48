package io.stowage.model.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The survival rule: an extent stays readable after the loss of any one failure domain of a level. It is expressed as a
 * limit on the extent's segments in each domain.
 *
 * @param cluster the state before the request's first segment is placed.
 * @param dataSegments the segments that the extent needs to be read: k of an erasure code, or 1 for replicas.
 */
public record SurvivalRules(Cluster cluster, Request request, Level level, int dataSegments) {
    /** Returns the existing segments that count. For a copy, one on a lost chunk does not. */
    public List<Integer> counted() {
        final boolean isCopy = request.protects() || request.isReposition();
        return request.existing().stream()
                .filter(id -> !isCopy || cluster.chunk(id).health() != Health.LOST)
                .toList();
    }

    /** Returns the most segments in one domain with which the extent meets the rule. */
    public int tolerance() {
        return Math.max(0, counted().size() + request.segments() - dataSegments);
    }

    /**
     * Returns the limit for an allocation or a rebuild. It exceeds the tolerance only as far as necessary, and only if
     * the request protects existing data or an outage is to blame.
     */
    public int limit() {
        if (request.protects()) {
            return smallestLimit(Math.max(1, tolerance()));
        }
        return !request.isStrict() && fitsAfterOutage(tolerance()) ? smallestLimit(tolerance()) : tolerance();
    }

    /** Returns the limit for a move off {@code source}, which must not make the extent worse. */
    public int limitOfMove(final Chunk source) {
        return Math.max(tolerance(), segmentsWith(source, counted()) + 1);
    }

    /** Returns the smallest limit from {@code least} on with which the request fits now, or else its width. */
    public int smallestLimit(final int least) {
        return IntStream.rangeClosed(least, request.width())
                .filter(this::fitsNow)
                .findFirst()
                .orElse(request.width());
    }

    /** Returns how many of the {@code placed} segments are in the chunk's domain. */
    public int segmentsWith(final Chunk chunk, final List<Integer> placed) {
        return (int) cluster.segmentsIn(placed, level, chunk.domain(level));
    }

    /** Returns whether the request fits on the eligible chunks with at most {@code limit} segments in a domain. */
    public boolean fitsNow(final int limit) {
        return fits(limit, chunk -> chunk.isReady() && hasSpace(chunk));
    }

    /**
     * Returns whether the request would fit with the chunks of an outage back. A temporarily unavailable chunk always
     * counts. Hosts that have failed count only to make up the hosts that their domain lacks for its limit.
     */
    public boolean fitsAfterOutage(final int limit) {
        int places = 0;
        for (final List<Chunk> domain : group(candidates(), level)) {
            final int allowed = Math.max(0, limit - segmentsWith(domain.getFirst(), counted()));
            final List<List<Chunk>> hosts = List.copyOf(group(domain, cluster.hostLevel()));
            final long living = count(hosts, host -> host.stream().anyMatch(SurvivalRules::isLiving));
            final long withSpace = count(hosts, host -> host.stream().anyMatch(it -> isLiving(it) && hasSpace(it)));
            final long failed = count(
                    hosts,
                    host -> host.stream().noneMatch(SurvivalRules::isLiving)
                            && host.stream().anyMatch(this::hasSpace));
            places += (int) Math.min(allowed, withSpace + Math.min(failed, Math.max(0, allowed - living)));
        }
        return places >= request.segments();
    }

    private static long count(final List<List<Chunk>> hosts, final Predicate<List<Chunk>> counts) {
        return hosts.stream().filter(counts).count();
    }

    private static boolean isLiving(final Chunk chunk) {
        return chunk.isReady() || chunk.isTemporarilyUnavailable();
    }

    /** A greedy choice is optimal in any order, because hosts lie within domains. */
    private boolean fits(final int limit, final Predicate<Chunk> counts) {
        final List<Integer> placed = new ArrayList<>(counted());
        final List<Integer> added = new ArrayList<>();
        for (final Chunk chunk : candidates()) {
            if (counts.test(chunk) && segmentsWith(chunk, placed) < limit && !sharesHost(chunk, added)) {
                placed.add(chunk.id());
                added.add(chunk.id());
            }
        }
        return added.size() >= request.segments();
    }

    /** Returns the pool's chunks that offer the tier, are not being removed, and share no host with the extent. */
    private List<Chunk> candidates() {
        return cluster.inPool(request.pool()).stream()
                .filter(chunk -> chunk.adminState() == AdminState.IN_USE)
                .filter(chunk -> request.space(chunk).offered() && !sharesHost(chunk, request.existing()))
                .toList();
    }

    private boolean sharesHost(final Chunk chunk, final List<Integer> placed) {
        return cluster.segmentsIn(placed, cluster.hostLevel(), chunk.domain(cluster.hostLevel())) > 0;
    }

    private boolean hasSpace(final Chunk chunk) {
        return new HardRules(cluster, request).fits(chunk)
                && (chunk.id() == request.formerChunk() || !request.excluded().contains(chunk.id()));
    }

    /**
     * Returns whether the extent must be placed for the best packing. It then has at most {@code g = smallestLimit(1)}
     * segments in a domain, and lowers {@code bestPacking(g)} by only one.
     */
    public boolean isPacked() {
        return !request.protects()
                && !request.isReposition()
                && !request.isStrict()
                && request.existing().isEmpty()
                && request.preferredZone() == 0
                && fitsNow(tolerance());
    }

    /** Returns how many such extents fit on the eligible chunks at best, with at most {@code limit} segments in a domain. */
    public long bestPacking(final int limit) {
        final List<Chunk> usable = candidates().stream()
                .filter(chunk -> chunk.isReady() && hasSpace(chunk))
                .toList();
        final List<List<Long>> domains = group(usable, level).stream()
                .map(domain -> group(domain, cluster.hostLevel()).stream()
                        .map(this::freeSegments)
                        .toList())
                .toList();
        return Packing.extents(domains, request.width(), limit);
    }

    private long freeSegments(final List<Chunk> host) {
        return host.stream()
                .mapToLong(chunk -> request.freeBytes(cluster, chunk) / request.segmentBytes())
                .sum();
    }

    private static Collection<List<Chunk>> group(final List<Chunk> chunks, final Level by) {
        final Map<Integer, List<Chunk>> groups = new TreeMap<>();
        chunks.forEach(chunk ->
                groups.computeIfAbsent(chunk.domain(by), _ -> new ArrayList<>()).add(chunk));
        return groups.values();
    }
}
