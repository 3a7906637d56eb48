package io.stowage.sim.safety;

import io.stowage.client.blocking.SpaceRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.codecs.Health;
import io.stowage.codecs.Tier;
import io.stowage.sim.safety.FleetOracle.ChunkFacts;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks S23: how urgently a pool moves data down to the capacity tier depends on the usable space of its performance
 * tier, which this class finds by placing extents until no more fit.
 */
final class UsableSpaceInvariant {
    private UsableSpaceInvariant() {}

    /**
     * Checks that each pool with unpinned data in its performance tier is in a sufficiently urgent mode of moving data
     * down to the capacity tier. The required mode follows from an upper bound on the performance tier's usable space.
     * Called after each tick.
     */
    static void check(final SafetyFleet fleet) {
        for (final PoolTiersRow pool : new CapacityQueries(fleet.queries).poolTiers()) {
            if (pool.performanceAllocatedBytes() > pool.pinnedBytes()) {
                final long usableBytes = usableAtMost(pool, fleet);
                if (pool.drain().value()
                        < TierInvariant.minMode(pool, usableBytes).value()) {
                    throw new InvariantBroken(
                            "S23", "the mode is too low for at most " + usableBytes + " usable bytes in " + pool);
                }
            }
        }
    }

    private static long usableAtMost(final PoolTiersRow pool, final SafetyFleet fleet) {
        final Map<Integer, Long> freeByHost = new HashMap<>();
        for (final SpaceRow row : fleet.queries.space()) {
            final ChunkFacts chunk = fleet.oracle().chunk(row.chunk());
            if (row.tier() == Tier.PERFORMANCE
                    && row.capacity() > 0
                    && chunk.pool() == pool.pool()
                    && chunk.health() != Health.LOST
                    && !chunk.isLeaving()) {
                freeByHost.merge(
                        fleet.mayShareNodes() ? chunk.id() : chunk.node(),
                        (row.free() + row.prefetched()) / ExtentRecord.SEGMENT_BYTES,
                        Long::sum);
            }
        }
        final long[] free =
                freeByHost.values().stream().mapToLong(Long::longValue).sorted().toArray();
        final long placeableWidths = new CapacityQueries(fleet.queries)
                .extentWidths().stream()
                        .filter(row -> row.pool() == pool.pool() && row.tier() == Tier.PERFORMANCE)
                        .mapToLong(row -> row.widths() & ((2L << free.length) - 1))
                        .sum();
        if (placeableWidths == 0) {
            return Long.MAX_VALUE;
        }
        final int width = Long.SIZE - 1 - Long.numberOfLeadingZeros(placeableWidths);
        // Count one extra extent for the remainder, which smaller segments could use.
        long extents = 1;
        for (; free[free.length - width] > 0; extents++) {
            for (int i = free.length - width; i < free.length; i++) {
                free[i]--;
            }
            Arrays.sort(free);
        }
        return pool.performanceAllocatedBytes() + extents * width * ExtentRecord.SEGMENT_BYTES;
    }
}
