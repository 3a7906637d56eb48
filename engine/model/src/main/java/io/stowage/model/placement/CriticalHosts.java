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

    /** Finds the critical hosts from the cluster's state before the extent's first segment is placed. */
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
     * Returns whether the critical-host rule applies. It does not for an extent of one segment, or if strict spread has
     * so few hosts that segments must share them.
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
     * Narrows the feasible chunks to those on critical hosts that have no segment of the extent yet. A preferred chunk
     * may take the first segment if one segment remains for each critical host.
     *
     * <p>If there are enough critical hosts for all segments, any of them is acceptable. Otherwise the extent uses them
     * one by one in an unspecified order, so the result is limited to the host of {@code chosen}, the chunk that the
     * engine picked.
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
