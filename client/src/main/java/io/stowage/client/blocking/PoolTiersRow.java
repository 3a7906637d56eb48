package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PoolsReplyDecoder;
import org.jspecify.annotations.Nullable;

/**
 * The tiers of a pool and their modes. Sizes leave out chunks that are LOST or being removed. Below feature level 4 the modes are those of the cluster.
 *
 * @param pool                      id.
 * @param capacityBytes             size of its CAPACITY tier.
 * @param capacityAllocatedBytes    allocated there, reservations included.
 * @param performanceBytes          size of its PERFORMANCE tier.
 * @param performanceAllocatedBytes allocated there, reservations included.
 * @param pinnedBytes               of that, PRIORITIZED data.
 * @param migrate                   the order of moves in its CAPACITY tier.
 * @param drain                     how hard its PERFORMANCE tier sinks.
 * @param elevate                   whether elevating is allowed.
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
    static @Nullable PoolTiersRow of(final PoolsReplyDecoder.RowsDecoder row) {
        return row.drain() == DrainMode.NULL_VAL
                ? null
                : new PoolTiersRow(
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
