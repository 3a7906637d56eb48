package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.PoolTiersRow;
import io.stowage.client.blocking.SpreadRow;
import io.stowage.client.blocking.UsableSizeRow;
import io.stowage.codecs.Tier;
import java.util.List;

/**
 * One tier of one pool: its fill and modes from the engine, and what the extent managers report about sinking and locality.
 *
 * @param reports their sums are complete only if {@link #isKnown}.
 */
public record TierState(PoolTiersRow pool, UsableSizeRow usable, PoolSafety reports) {
    /** Each tier of each pool that has capacity or data; none from a server before version 0.4. */
    public static List<TierState> of(final BlockingQueries state, final DataSafety safety) {
        final List<UsableSizeRow> sizes = state.usableSizes();
        return state.poolTiers().stream()
                .flatMap(pool -> safety.pools().stream()
                        .filter(tier -> tier.row().pool() == pool.pool())
                        .map(tier -> new TierState(pool, usableOf(pool, sizes), tier)))
                .toList();
    }

    /** The modes of a server before version 0.5 follow the whole size. */
    private static UsableSizeRow usableOf(final PoolTiersRow pool, final List<UsableSizeRow> sizes) {
        return sizes.stream()
                .filter(each -> each.pool() == pool.pool())
                .findAny()
                .orElseGet(() -> new UsableSizeRow(pool.pool(), pool.capacityBytes(), pool.performanceBytes()));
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

    /** The part of the size that extents can use, which the modes follow. */
    public long usableBytes() {
        return isPerformance() ? usable.performanceBytes() : usable.capacityBytes();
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
