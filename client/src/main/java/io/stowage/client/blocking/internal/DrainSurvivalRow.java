package io.stowage.client.blocking.internal;

import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/**
 * How the survival rule ({@code SURVIVE_LOSS_OF}) blocks a drain, or may block it, in one tier of a pool.
 * {@link DrainRow#missingBytes} gives the free space that is lacking.
 *
 * @param pool the pool id.
 * @param tier the tier.
 * @param rule the rule that applies to the pool.
 * @param lackingDomainNode the id of a node in the failure domain that most needs free space or nodes.
 * @param unprotectedWidth the number of segments of extents for which too few domains or nodes remain; 0 if only space
 *     is lacking.
 */
public record DrainSurvivalRow(int pool, Tier tier, SurvivalRule rule, int lackingDomainNode, int unprotectedWidth) {
    static @Nullable DrainSurvivalRow of(final DrainReplyDecoder.RowsDecoder row) {
        return row.survivalRule() == SurvivalRule.NONE
                ? null
                : new DrainSurvivalRow(
                        (int) row.pool(),
                        row.tier(),
                        row.survivalRule(),
                        (int) row.lackingDomainNode(),
                        row.unprotectedWidth());
    }
}
