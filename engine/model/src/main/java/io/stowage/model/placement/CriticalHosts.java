package io.stowage.model.placement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the critical hosts, which every further extent of a kind must use to avoid stranding free space. A host is
 * critical if it has space for at least as many segments as the number of extents that still fit. Applies from feature
 * level 2.
 *
 * <p>A host is the domain that two segments must not share: normally a node; a chunk with {@code MIN_SPREAD = CHUNK};
 * with strict spread a zone, or a rack if a zone is preferred.
 */
public final class CriticalHosts {
    private final Cluster cluster;
    private final Request request;
    private final Level host;
    private final Set<Integer> critical = new TreeSet<>();
    private final boolean isAnyCriticalHostAcceptable;

    /**
     * Finds the hosts that hold so much of the free space that the extent must use them, or space would be stranded.
     * {@code cluster} is the state before the request's first segment is placed.
     */
    public CriticalHosts(final Cluster cluster, final Request request) {
        this.cluster = cluster;
        this.request = request;
        final Level strict = request.preferredZone() == 0 ? Level.ZONE : Level.RACK;
        host = request.isStrict() ? strict : cluster.hostLevel();
        final Map<Integer, Long> freeSegments = segmentsByHost();
        final long extents = applies() ? Packing.extents(freeSegments.values(), request.width()) : 0;
        freeSegments.forEach((each, segments) -> {
            if (extents > 0 && segments >= extents) {
                critical.add(each);
            }
        });
        critical.removeIf(each -> cluster.segmentsIn(request.existing(), host, each) > 0);
        isAnyCriticalHostAcceptable = critical.size() >= request.segments();
    }

    /**
     * Returns whether critical hosts, whose free space would otherwise be stranded, are looked for at all. False only
     * for an extent of one segment, and for a strict-spread request whose pool has fewer hosts than the extent has
     * segments.
     */
    private boolean applies() {
        final long hosts = cluster.inPool(request.pool()).stream()
                .map(chunk -> chunk.domain(host))
                .distinct()
                .count();
        return request.width() > 1 && (!request.isStrict() || hosts >= request.width());
    }

    private Map<Integer, Long> segmentsByHost() {
        final HardRules rules = new HardRules(cluster, request);
        final Map<Integer, Long> freeSegments = new TreeMap<>();
        for (final Chunk chunk : cluster.chunks().values()) {
            if (rules.isOffered(chunk) && rules.fits(chunk)) {
                freeSegments.merge(
                        chunk.domain(host), request.freeBytes(cluster, chunk) / request.segmentBytes(), Long::sum);
            }
        }
        return freeSegments;
    }

    /**
     * Narrows {@code feasible} to the chunks on critical hosts (those whose free space would otherwise be stranded)
     * that hold none of the {@code placed} segments. Returns it unchanged if there are no such chunks, or if the first
     * segment has a preferred chunk and enough segments remain for all critical hosts.
     *
     * <p>If there are enough critical hosts for all segments, any of them is acceptable. Otherwise the extent uses them
     * one by one in an unspecified order, so if {@code chosen}, the engine's pick, is on one, the result is limited to
     * that host.
     */
    public List<Chunk> among(final List<Chunk> feasible, final List<Integer> placed, final Chunk chosen) {
        final List<Chunk> needed = feasible.stream()
                .filter(chunk -> critical.contains(chunk.domain(host)))
                .filter(chunk -> cluster.segmentsIn(placed, host, chunk.domain(host)) == 0)
                .toList();
        final boolean isPreferredFirst = request.isFirst(placed)
                && cluster.chunks().containsKey(request.preferredChunk())
                && critical.size() < request.segments();
        if (needed.isEmpty() || isPreferredFirst) {
            return feasible;
        }
        if (isAnyCriticalHostAcceptable || !needed.contains(chosen)) {
            return needed;
        }
        return needed.stream()
                .filter(chunk -> chunk.domain(host) == chosen.domain(host))
                .toList();
    }
}
