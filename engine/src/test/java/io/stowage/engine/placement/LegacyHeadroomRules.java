package io.stowage.engine.placement;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.placement.Chunk;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Models the rebuild headroom of feature level 1, at which a new log starts.
 * {@link io.stowage.model.placement.HeadroomRules} models the current rule.
 *
 * <p>New data must leave enough space to rebuild any one failure domain on the other eligible chunks. Their capacity
 * counts only as far as the widest extent can use it, with one segment per node. If none of it is usable, no rebuild is
 * possible and no headroom is kept.
 */
record LegacyHeadroomRules(ClusterState cluster, AllocationSpec request) {
    /**
     * Returns whether allocating {@code bytes} more would use the free space that is kept for rebuilds. Always false
     * for a temporary replica, or if no such space is kept.
     */
    boolean isViolatedBy(final long bytes) {
        return !request.protects() && isKept() && left() < bytes;
    }

    private boolean isKept() {
        return cluster.settings().value(ConfigKey.REBUILD_HEADROOM) != 0 && usable() > 0;
    }

    private long left() {
        final long ppm = 1_000_000 - cluster.settings().value(ConfigKey.HEADROOM_PROTECT_PPM);
        long free = 0;
        final Map<Integer, Long> lossByDomain = new HashMap<>();
        for (final Chunk chunk : inPool()) {
            final Space space = space(chunk);
            final long freeBytes =
                    isEligible(chunk) ? Math.max(0, Settings.ppm(space.capacity(), ppm) - space.allocated()) : 0;
            free += freeBytes;
            lossByDomain.merge(domain(chunk), freeBytes + Math.max(space.allocated(), space.nominal()), Long::sum);
        }
        return free - largest(lossByDomain.values()) - Settings.ppm(remainingCapacity() - usable(), ppm);
    }

    /** Returns the capacity in bytes that remains after losing the largest failure domain. */
    private long remainingCapacity() {
        final Map<Integer, Long> domains = new HashMap<>();
        eligibleChunks()
                .forEach(chunk -> domains.merge(domain(chunk), space(chunk).capacity(), Long::sum));
        return domains.values().stream().mapToLong(Long::longValue).sum() - largest(domains.values());
    }

    /**
     * Returns how much of {@link #remainingCapacity} the widest extents can use after losing any one domain. If uneven hosts limit
     * it, this is the width times the most bytes that one host can contribute.
     */
    private long usable() {
        final long largest = largest(hostCapacities(null).values());
        long low = 0;
        long high = largest;
        while (low < high) {
            final long middle = low + (high - low + 1) / 2;
            if (canEachHold(middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low == largest ? remainingCapacity() : low * width();
    }

    private boolean canEachHold(final long maxBytes) {
        return eligibleChunks().stream()
                .map(this::domain)
                .distinct()
                .allMatch(lost -> hostCapacities(lost).values().stream()
                                .mapToLong(unit -> Math.min(unit, maxBytes))
                                .sum()
                        >= width() * maxBytes);
    }

    private int width() {
        return Math.max(1, Math.max(request.totalSegments(), cluster.width(request)));
    }

    /**
     * Returns the capacity of each eligible host outside domain {@code lost} (null for none). A host is a node, or a
     * chunk if segments may share a node.
     */
    private Map<Integer, Long> hostCapacities(final Integer lost) {
        final boolean nodesApart = cluster.settings().value(ConfigKey.MIN_SPREAD) != 0;
        final Map<Integer, Long> hostCapacities = new HashMap<>();
        for (final Chunk chunk : eligibleChunks()) {
            if (lost == null || domain(chunk) != lost) {
                hostCapacities.merge(
                        nodesApart ? chunk.place().node() : chunk.id(),
                        space(chunk).capacity(),
                        Long::sum);
            }
        }
        return hostCapacities;
    }

    private List<Chunk> eligibleChunks() {
        return inPool().stream().filter(this::isEligible).toList();
    }

    private List<Chunk> inPool() {
        return cluster.chunks().values().stream()
                .filter(chunk -> chunk.pool() == request.poolId())
                .toList();
    }

    private boolean isEligible(final Chunk chunk) {
        return cluster.hardRules(request).isOffered(chunk);
    }

    private Space space(final Chunk chunk) {
        return chunk.space(request.kind().tier());
    }

    private static long largest(final Collection<Long> values) {
        return values.stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private int domain(final Chunk chunk) {
        return switch ((int) cluster.settings().value(ConfigKey.REBUILD_HEADROOM)) {
            case 0, 1 -> chunk.id();
            case 2 -> chunk.place().node();
            case 3 -> chunk.place().brick();
            default -> chunk.place().rack();
        };
    }
}
