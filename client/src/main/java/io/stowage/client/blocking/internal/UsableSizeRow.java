package io.stowage.client.blocking.internal;

import io.stowage.codecs.PoolsReplyDecoder;

/**
 * The size of each tier of a pool that its extents can use, whether allocated or not. Whether data moves between the
 * tiers depends on the allocated share of this size. Below feature level 5 it is the tier's whole size.
 *
 * @param pool the pool id.
 * @param capacityBytes the usable size of the CAPACITY tier.
 * @param performanceBytes the usable size of the PERFORMANCE tier.
 */
public record UsableSizeRow(int pool, long capacityBytes, long performanceBytes) {
    static UsableSizeRow of(final PoolsReplyDecoder.RowsDecoder row) {
        return new UsableSizeRow((int) row.pool(), row.capacityUsableBytes(), row.performanceUsableBytes());
    }
}
