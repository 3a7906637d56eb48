package io.stowage.model.placement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hosts that every further extent of a kind needs: they have room for at least as many segments as extents still fit. An extent
 * that leaves one out strands its room. From level 2 of the rules on.
 *
 * <p>A host is here what two segments never share: a node; with {@code MIN_SPREAD = CHUNK} a chunk; with strict spread a zone, or a
 * rack where a zone is preferred.
 */
public final class CriticalHosts {
    private final Cluster cluster;
    private final Request request;
    private final Level host;
    private final Set<Integer> critical = new TreeSet<>();
    private final boolean isAnyGood;

    /** Finds them, in the cluster as it is before the extent's first segment. */
    public CriticalHosts(final Cluster cluster, final Request request) {
        this.cluster = cluster;
        this.request = request;
        final Level strict = request.preferredZone() == 0 ? Level.ZONE : Level.RACK;
        host = request.isStrict() ? strict : cluster.apart();
        final Map<Integer, Long> rooms = segmentsByHost();
        final long extents = applies() ? Packing.extents(rooms.values(), request.width()) : 0;
        rooms.forEach((each, segments) -> {
            if (extents > 0 && segments >= extents) {
                critical.add(each);
            }
        });
        critical.removeIf(each -> cluster.segmentsIn(request.existing(), host, each) > 0);
        isAnyGood = critical.size() >= request.segments();
    }

    /** Not to a lone segment; and not where strict spread has too few hosts, so that segments share them. */
    private boolean applies() {
        final long hosts = cluster.inPool(request.pool()).stream()
                .map(chunk -> chunk.domain(host))
                .distinct()
                .count();
        return request.width() > 1 && (!request.isStrict() || hosts >= request.width());
    }

    private Map<Integer, Long> segmentsByHost() {
        final HardRules rules = new HardRules(cluster, request);
        final Map<Integer, Long> rooms = new TreeMap<>();
        for (final Chunk chunk : cluster.chunks().values()) {
            if (rules.isOffered(chunk) && rules.fits(chunk)) {
                rooms.merge(chunk.domain(host), request.room(cluster, chunk) / request.segmentBytes(), Long::sum);
            }
        }
        return rooms;
    }

    /**
     * Of the feasible chunks, those among which the preferences decide: the ones on critical hosts that have no segment yet. A preferred
     * chunk may come first, if it leaves a segment for each of them.
     *
     * <p>Where there are enough critical hosts for all segments, any of them will do. Else the extent takes them one by one, in an order
     * that the rules leave open: so the preferences decide on the host of the chunk that was {@code chosen}.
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
        if (isAnyGood || !needed.contains(chosen)) {
            return needed;
        }
        return needed.stream()
                .filter(chunk -> chunk.domain(host) == chosen.domain(host))
                .toList();
    }
}
