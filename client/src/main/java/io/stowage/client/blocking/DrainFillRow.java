package io.stowage.client.blocking;

import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * An upper bound on the fill of the fullest chunk after a drain. {@link DrainRow#fullestAfterPpm} is only the fill if the data spreads evenly.
 *
 * @param pool             id.
 * @param tier             of the pool.
 * @param fullestAtMostPpm parts per million. It covers the drain, rebuilds and balance, but not new data, spread repair or locality moves.
 */
public record DrainFillRow(int pool, Tier tier, long fullestAtMostPpm) {
    static @Nullable DrainFillRow of(final DrainReplyDecoder.RowsDecoder row) {
        return row.fullestAtMostPpm() == DrainReplyDecoder.RowsDecoder.fullestAtMostPpmNullValue()
                ? null
                : new DrainFillRow((int) row.pool(), row.tier(), row.fullestAtMostPpm());
    }
}
