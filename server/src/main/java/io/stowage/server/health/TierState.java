package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.PoolTiersRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.codecs.Tier;
import java.util.List;

/**
 * One tier of one pool: its fill and modes from the engine, and what the extent managers report about sinking and locality.
 *
 * @param reports their sums are complete only if {@link #isKnown}.
 */
public record TierState(PoolTiersRow pool, PoolSafety reports) {
    /** Each tier of each pool that has capacity or data; none from a server before version 0.4. */
    public static List<TierState> of(final BlockingQueries state, final DataSafety safety) {
        return state.poolTiers().stream()
                .flatMap(pool -> safety.pools().stream()
                        .filter(tier -> tier.row().pool() == pool.pool())
                        .map(tier -> new TierState(pool, tier)))
                .toList();
    }

    public String name() {
        return reports.name();
    }

    public Tier tier() {
        return reports.row().tier();
    }

    public boolean isPerformance() {
        return tier() == Tier.PERFORMANCE;
    }

    /** Whether its pool has a PERFORMANCE tier. */
    public boolean isTiered() {
        return isPerformance() || pool.performanceBytes() > 0;
    }

    public long sizeBytes() {
        return isPerformance() ? pool.performanceBytes() : pool.capacityBytes();
    }

    public long allocatedBytes() {
        return isPerformance() ? pool.performanceAllocatedBytes() : pool.capacityAllocatedBytes();
    }

    /** Whether every extent manager with data there has a current report. */
    public boolean isKnown() {
        return reports.row().known();
    }

    public SpreadRow.Locality locality() {
        return reports.row().locality();
    }

    public SpreadRow.Tiering tiering() {
        return reports.row().tiering();
    }

    /** Replicated extents of attached volumes that the current reports count. */
    public long attached() {
        return locality().local() + locality().remote();
    }
}
