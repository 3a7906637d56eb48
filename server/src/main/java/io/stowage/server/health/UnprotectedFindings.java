package io.stowage.server.health;

import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.codecs.ConfigKey;
import java.util.List;
import java.util.stream.Collectors;

/** Creates the findings for pools whose topology cannot meet their survival rule, so that new extents are refused. */
final class UnprotectedFindings {
    private UnprotectedFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        seen.survivalSpace().ruled().stream()
                .filter(UnprotectedFindings::applies)
                .forEach(row -> findings.add(of(row, seen)));
    }

    /** Returns whether a pool tier gets a finding, which needs all chunks of the pool. */
    static boolean applies(final SurvivalSpaceRow row) {
        return row.domains() == 1 || (row.domains() > 1 && row.unprotectedWidths() != 0);
    }

    private static Finding of(final SurvivalSpaceRow row, final Observation seen) {
        final PoolDomains domains = seen.survivalSpace().domains(row, row.rule(), seen.fleet());
        final String name = seen.fleet().poolName(row.pool()) + ", " + row.tier();
        final boolean hasOneDomain = row.domains() == 1;
        final String refused = hasOneDomain
                ? "all new extents"
                : "new "
                        + RuleText.list(row.unprotected().stream()
                                .map(RuleText::extents)
                                .toList());
        final String why = hasOneDomain
                ? "the pool has only one " + RuleText.noun(row.rule())
                : row.unprotected().stream()
                        .map(layout -> RuleText.extents(layout) + ": " + domains.whyRefused(layout))
                        .collect(Collectors.joining("; "));
        return new Finding(
                HealthCode.SURVIVAL_IMPOSSIBLE,
                SurvivalSpace.protectsNothing(row) ? Level.ERROR : Level.WARN,
                "pool " + name + ", refuses " + refused + " under " + RuleText.setting(row.rule()),
                List.of(new Concern("pool", row.pool(), name, why)),
                HealthCode.SURVIVAL_IMPOSSIBLE
                        .hint()
                        .replace(
                                " NONE'",
                                " NONE" + seen.settings().poolOption(row.pool(), ConfigKey.SURVIVE_LOSS_OF) + '\''));
    }
}
