package io.stowage.client.blocking.internal;

import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * An upper bound on how full the fullest chunk will be after a drain. In contrast, {@link DrainRow#fullestAfterPpm}
 * assumes that the data spreads evenly.
 *
 * @param pool the pool id.
 * @param tier the tier within the pool.
 * @param fullestAtMostPpm the bound, in parts per million. It allows for the drain, rebuilds and balancing, but not for
 *     new data, spread repair or locality moves.
 */
public record DrainFillRow(int pool, Tier tier, long fullestAtMostPpm) {
    static @Nullable DrainFillRow of(final DrainReplyDecoder.RowsDecoder row) {
        return row.fullestAtMostPpm() == DrainReplyDecoder.RowsDecoder.fullestAtMostPpmNullValue()
                ? null
                : new DrainFillRow((int) row.pool(), row.tier(), row.fullestAtMostPpm());
    }
}
