package io.stowage.client.blocking.internal;

import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.ThinLimit;
import io.stowage.codecs.Tier;

/**
 * The space for thin data in one tier of a pool. The figures are 0 if the limit is {@link ThinLimit#NONE}.
 *
 * @param pool the pool id.
 * @param tier the tier.
 * @param limit the setting that makes the tier accept less thin data than thick.
 * @param limitPpm that setting's value.
 * @param usedBytes the usage that counts towards the limit.
 * @param usableBytes the maximum usage, which is below the current one if the limit is exceeded.
 * @param newBytes the space available to new thin data, regardless of the licence.
 */
public record ThinSpaceRow(
        int pool, Tier tier, ThinLimit limit, long limitPpm, long usedBytes, long usableBytes, long newBytes) {
    static ThinSpaceRow of(final HeadroomReplyDecoder.RowsDecoder row) {
        return new ThinSpaceRow(
                (int) row.pool(),
                row.tier(),
                row.thinLimit(),
                row.thinLimitPpm(),
                row.thinUsedBytes(),
                row.thinUsableBytes(),
                row.thinNewBytes());
    }
}
