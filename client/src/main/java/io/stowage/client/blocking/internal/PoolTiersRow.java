package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PoolsReplyDecoder;

/**
 * The usage of a pool's tiers, and the modes that control how its data moves within and between them. Sizes exclude
 * chunks that are LOST or being removed. Below feature level 4, the modes are cluster-wide.
 *
 * @param pool the pool id.
 * @param capacityBytes the size of its CAPACITY tier.
 * @param capacityAllocatedBytes the space allocated in that tier, including reservations.
 * @param performanceBytes the size of its PERFORMANCE tier.
 * @param performanceAllocatedBytes the space allocated in that tier, including reservations.
 * @param pinnedBytes the PRIORITIZED part of {@code performanceAllocatedBytes}.
 * @param migrate which kinds of moves have priority in its CAPACITY tier.
 * @param drain how aggressively data sinks from the PERFORMANCE tier to the CAPACITY tier.
 * @param elevate whether data may move up to the PERFORMANCE tier.
 */
public record PoolTiersRow(
        int pool,
        long capacityBytes,
        long capacityAllocatedBytes,
        long performanceBytes,
        long performanceAllocatedBytes,
        long pinnedBytes,
        MigrateStrategy migrate,
        DrainMode drain,
        boolean elevate) {
    static PoolTiersRow of(final PoolsReplyDecoder.RowsDecoder row) {
        return new PoolTiersRow(
                (int) row.pool(),
                row.capacityBytes(),
                row.capacityAllocatedBytes(),
                row.performanceBytes(),
                row.performanceAllocatedBytes(),
                row.pinnedBytes(),
                row.migrate(),
                row.drain(),
                row.elevate() == BooleanType.TRUE);
    }
}
