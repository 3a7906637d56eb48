package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.UsableSizeRow;
import io.stowage.codecs.Tier;
import java.util.List;

/**
 * One tier of one pool: its utilisation, the modes that control data movement, and the extent managers' reports on
 * moves between tiers and to a volume's node.
 *
 * @param reports the totals of those reports, complete only if {@link #isKnown}.
 */
public record TierState(PoolTiersRow pool, UsableSizeRow usable, PoolSafety reports) {
    /** Returns each tier of each pool that has capacity or data. */
    public static List<TierState> of(final BlockingQueries state, final DataSafety safety) {
        final List<UsableSizeRow> sizes = new CapacityQueries(state).usableSizes();
        return new CapacityQueries(state)
                .poolTiers().stream()
                        .flatMap(pool -> safety.pools().stream()
                                .filter(tier -> tier.row().pool() == pool.pool())
                                .map(tier -> new TierState(pool, usableOf(pool, sizes), tier)))
                        .toList();
    }

    /** Returns the usable size of a pool's tiers, or their raw size if the pool changed between the two queries. */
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

    /** Returns whether the pool has a PERFORMANCE tier. */
    public boolean isTiered() {
        return isPerformance() || pool.performanceBytes() > 0;
    }

    public long sizeBytes() {
        return isPerformance() ? pool.performanceBytes() : pool.capacityBytes();
    }

    /**
     * Returns the part of the tier's size that extents can use. Its utilisation determines how data moves within and
     * between tiers.
     */
    public long usableBytes() {
        return isPerformance() ? usable.performanceBytes() : usable.capacityBytes();
    }

    public long allocatedBytes() {
        return isPerformance() ? pool.performanceAllocatedBytes() : pool.capacityAllocatedBytes();
    }

    /** Returns whether every extent manager with data in this tier has a current report. */
    public boolean isKnown() {
        return reports.row().known();
    }

    public SpreadRow.Locality locality() {
        return reports.row().locality();
    }

    public SpreadRow.Tiering tiering() {
        return reports.row().tiering();
    }

    /**
     * Returns the number of replicated extents in this tier whose volume is attached to a node, whether or not they
     * have a replica there. Only current reports count.
     */
    public long attached() {
        return locality().local() + locality().remote();
    }
}
