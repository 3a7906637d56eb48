package io.stowage.client.blocking;

import io.stowage.codecs.PoolsReplyDecoder;
import org.jspecify.annotations.Nullable;

/**
 * The part of a pool's tiers that its extents can use, allocated or not. The modes follow the allocated share of it. Below feature level 5 it is the whole size.
 *
 * @param pool             id.
 * @param capacityBytes    of its CAPACITY tier.
 * @param performanceBytes of its PERFORMANCE tier.
 */
public record UsableSizeRow(int pool, long capacityBytes, long performanceBytes) {
    static @Nullable UsableSizeRow of(final PoolsReplyDecoder.RowsDecoder row) {
        return row.capacityUsableBytes() == PoolsReplyDecoder.RowsDecoder.capacityUsableBytesNullValue()
                ? null
                : new UsableSizeRow((int) row.pool(), row.capacityUsableBytes(), row.performanceUsableBytes());
    }
}
