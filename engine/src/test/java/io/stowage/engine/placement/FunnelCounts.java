package io.stowage.engine.placement;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.FunnelDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.HardRules;
import java.util.List;
import java.util.function.Predicate;

/** The number of chunks that remain after each placement filter. */
record FunnelCounts(
        long registered, long inPool, long inUse, long healthy, long notIsolated, long tier, long space, long spread) {
    static final FunnelCounts NONE = new FunnelCounts(0, 0, 0, 0, 0, 0, 0, 0);

    static FunnelCounts of(final FunnelDecoder funnel) {
        return new FunnelCounts(
                funnel.registered(),
                funnel.inPool(),
                funnel.inUse(),
                funnel.healthy(),
                funnel.notIsolated(),
                funnel.tier(),
                funnel.space(),
                funnel.spread());
    }

    /**
     * Returns how many chunks pass each successive placement filter according to the reference model, before any
     * requested segment is placed.
     */
    static FunnelCounts of(final ClusterState cluster, final AllocationSpec request) {
        final HardRules loose = cluster.hardRules(request.withPartialAndStrict(request.partial(), false));
        final List<Predicate<Chunk>> filters = List.of(
                chunk -> chunk.pool() == request.poolId(),
                chunk -> chunk.adminState() == AdminState.IN_USE,
                chunk -> chunk.health() == Health.HEALTHY,
                chunk -> chunk.isolation() == Isolation.NONE,
                chunk -> chunk.space(request.kind().tier()).offered(),
                loose::fits,
                chunk -> loose.allows(chunk, request.existing()));
        final long[] left = new long[filters.size() + 1];
        for (final Chunk chunk : cluster.chunks().values()) {
            left[0]++;
            for (int i = 0; i < filters.size() && filters.get(i).test(chunk); i++) {
                left[i + 1]++;
            }
        }
        return new FunnelCounts(left[0], left[1], left[2], left[3], left[4], left[5], left[6], left[7]);
    }

    /**
     * Returns whether all counts except {@code space} and {@code spread} equal those of {@code other}. Placing segments
     * can change only those two.
     */
    boolean agreesBeforeSpace(final FunnelCounts other) {
        return registered == other.registered
                && inPool == other.inPool
                && inUse == other.inUse
                && healthy == other.healthy
                && notIsolated == other.notIsolated
                && tier == other.tier;
    }
}
