package io.stowage.client.blocking.internal;

import io.stowage.codecs.SpreadReplyDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;

/**
 * How much data in one tier of a pool does not meet the pool's survival rule ({@code SURVIVE_LOSS_OF}). An extent is
 * judged by where its segments are, even if some are stale or unreachable. The counts cover only the extent managers
 * with a current spread report; {@link SpreadRow#known} says whether those are all.
 *
 * @param pool the pool id.
 * @param tier the tier.
 * @param rule the rule that applies to the pool.
 * @param unmet the number of extents that are known not to meet it.
 * @param unknown the number of further extents that may not meet it. An extent manager may report only
 *     what its extents survive now, which is less while they are degraded.
 */
public record SurvivalRuleRow(int pool, Tier tier, SurvivalRule rule, long unmet, long unknown) {
    /**
     * Returns the row of a pool without a rule.
     *
     * @param pool the pool id.
     * @param tier the tier.
     * @return a row whose counts are zero.
     */
    public static SurvivalRuleRow none(final int pool, final Tier tier) {
        return new SurvivalRuleRow(pool, tier, SurvivalRule.NONE, 0, 0);
    }

    static SurvivalRuleRow of(final SpreadReplyDecoder.RowsDecoder row) {
        return new SurvivalRuleRow(
                (int) row.pool(), row.tier(), row.survivalRule(), row.ruleUnmet(), row.ruleUnknown());
    }
}
