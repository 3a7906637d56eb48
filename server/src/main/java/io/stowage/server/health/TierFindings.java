package io.stowage.server.health;

import io.stowage.client.blocking.internal.PoolTiersRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Set;

/**
 * Creates the health findings for data that cannot move down to the CAPACITY tier, be pinned to the PERFORMANCE tier,
 * or get a replica on its volume's node.
 */
final class TierFindings {
    /**
     * The states in which moves of replicas to their volume's node are reported as blocked. The others end by
     * themselves, or were chosen by an operator.
     */
    private static final Set<BalanceState> BLOCKING =
            Set.of(BalanceState.BLOCKED, BalanceState.TOO_FULL, BalanceState.NO_SLOTS);

    private TierFindings() {}

    static void add(final List<Finding> findings, final List<TierState> tiers, final SettingText settings) {
        for (final TierState tier : tiers) {
            if (tier.tiering().sinksRefused() > 0) {
                findings.add(refusal(
                        HealthCode.SINK_BLOCKED,
                        tier,
                        tier.tiering().sinksRefused(),
                        "cannot sink",
                        TierText.fill(tier) + "; " + capacityFill(tier)));
            }
            if (tier.tiering().pinsRefused() > 0) {
                findings.add(refusal(
                        HealthCode.PIN_BLOCKED,
                        tier,
                        tier.tiering().pinsRefused(),
                        "cannot be pinned",
                        TierText.fill(tier)));
            }
            if (BLOCKING.contains(tier.locality().state())) {
                findings.add(locality(tier, settings));
            }
        }
    }

    /** The reports do not say why space was refused. Under a survival rule, more space may not help. */
    private static Finding refusal(
            final HealthCode code, final TierState tier, final long extents, final String what, final String detail) {
        final Finding finding = finding(code, tier, extents, what, detail);
        return tier.reports().hasRule()
                ? finding.withHint(finding.hint()
                        + "; SURVIVE_LOSS_OF also refuses a layout that would not survive the loss of a "
                        + SurvivalText.ruleDomain(tier.reports()) + " ('stowage explain' says which cause applies)")
                : finding;
    }

    private static String capacityFill(final TierState tier) {
        final PoolTiersRow pool = tier.pool();
        return pool.capacityBytes() == 0
                ? "the pool has no usable CAPACITY tier"
                : "the " + Tier.CAPACITY + " tier is "
                        + TierText.allocated(
                                pool.capacityAllocatedBytes(),
                                pool.capacityBytes(),
                                tier.usable().capacityBytes());
    }

    private static Finding locality(final TierState tier, final SettingText settings) {
        final BalanceState state = tier.locality().state();
        final Finding finding = finding(
                HealthCode.LOCALITY_BLOCKED,
                tier,
                tier.locality().waiting() + tier.locality().refused(),
                "cannot get a local replica: " + TierText.why(state),
                TierText.fill(tier) + "; " + TierText.moves(tier.locality()));
        return switch (state) {
            case TOO_FULL -> finding.withHint("add disks to that tier of the pool, or raise LOCALITY_LOAD_PPM");
            case NO_SLOTS -> finding.withHint(MoveText.remedy(state, tier.pool().pool(), settings));
            default -> finding;
        };
    }

    private static Finding finding(
            final HealthCode code, final TierState tier, final long extents, final String what, final String detail) {
        return Finding.of(
                code,
                TierText.atLeast(tier) + Figures.count(extents, "extent") + " in pool " + tier.name() + ' ' + what,
                List.of(SpreadFindings.concern(tier.reports(), detail)));
    }
}
