package io.stowage.tools.config;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.CachingChannel;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.client.blocking.internal.UnlicensedChannel;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.common.status.Lines;
import io.stowage.common.status.NewRefusals;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.planner.Sandbox;
import io.stowage.planner.SandboxRules;
import io.stowage.planner.StateCopy;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.DomainLevel;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.PoolDomains;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.RuleText;
import io.stowage.server.health.SurvivalSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the survival rule means for each pool that gets another rule: which extents are refused from then
 * on, how the free space changes, and how much existing data does not meet the rule.
 */
final class SurvivalRuleChange {
    /** A change that gives no pool a new rule. */
    static final SurvivalRuleChange NONE = new SurvivalRuleChange(List.of());

    private final List<Effect> effects;

    /**
     * The effect on one tier of a pool.
     *
     * @param domains the number of the rule's failure domains.
     * @param refusals describes each layout in use whose new extents are refused.
     * @param safety what the existing data survives; null if nothing is known about the tier.
     */
    private record Effect(
            HeadroomRow before,
            long newBytesAfter,
            SurvivalRule rule,
            int domains,
            List<String> refusals,
            @Nullable PoolSafety safety) {
        boolean stopsWrites() {
            return domains == 1 || !refusals.isEmpty();
        }

        /** Returns the extents that would not survive the loss of one domain now; null without current reports. */
        @Nullable
        Long exposedExtents() {
            return safety == null || !safety.row().known()
                    ? null
                    : DomainLevel.valueOf(rule.name()).of(safety.row()).none();
        }

        void addTo(final Lines lines) {
            final String noun = RuleText.noun(rule);
            lines.gap()
                    .add("pool", before.name() + ", " + before.tier() + " tier, in " + Text.count(domains, noun))
                    .add(
                            "refused",
                            domains == 1 ? List.of("all new extents: the pool has only one " + noun) : refused())
                    .add(
                            "free",
                            Text.bytes(before.newBytes()) + " raw for new data before, " + Text.bytes(newBytesAfter)
                                    + " after")
                    .add("data", existingData(noun));
        }

        private List<String> refused() {
            return Stream.concat(
                            refusals.stream(),
                            Stream.of("single replicas, and any other extent that could not survive the loss of a "
                                    + RuleText.noun(rule)))
                    .toList();
        }

        private String existingData(final String noun) {
            final Long exposed = exposedExtents();
            if (safety == null || exposed == null) {
                return "how much does not meet the rule is not known"
                        + (safety == null ? "" : ": " + safety.whyUnknown());
            }
            if (exposed == 0) {
                return safety.isEmpty()
                        ? "none is stored"
                        : "all of it meets the rule (" + Text.count(safety.extents(), "extent") + ')';
            }
            // A degraded extent may meet the rule again once it is repaired.
            return (safety.row().degraded() + safety.row().unreadable() > 0 ? "up to " : "") + Text.count(exposed)
                    + " of "
                    + Text.count(safety.extents(), "extent") + " would not survive the loss of a " + noun
                    + "; spread repair moves those that it can";
        }

        Json.Fields json() {
            return Json.with("pool", before.pool())
                    .with("name", before.name())
                    .with("tier", before.tier())
                    .with("domains", domains)
                    .with("refusals", refusals)
                    .with("newBytesBefore", before.newBytes())
                    .with("newBytesAfter", newBytesAfter)
                    .with("exposedExtents", exposedExtents());
        }
    }

    /** The headroom of a copy of the state, without the new rule and with it. */
    private record Prediction(List<HeadroomRow> without, List<HeadroomRow> with) {
        static Prediction of(final SurvivalRule rule, final BlockingQueries state) {
            try (Sandbox copy = StateCopy.ofServer(state)) {
                final List<HeadroomRow> without = new CapacityQueries(copy.queries()).headroom();
                SandboxRules.require(copy, rule);
                return new Prediction(without, new CapacityQueries(copy.queries()).headroom());
            }
        }

        long newBytesAfter(final HeadroomRow before) {
            // A copy omits prefetched space, which the new rule does not free.
            final long onlyInCopy =
                    Math.max(0, find(without, before.name(), before.tier()).newBytes() - before.newBytes());
            return Math.max(0, find(with, before.name(), before.tier()).newBytes() - onlyInCopy);
        }
    }

    private SurvivalRuleChange(final List<Effect> effects) {
        this.effects = effects;
    }

    /**
     * Predicts the effect of a rule on the pools that have another one now. The free space afterwards comes from a copy
     * of the state.
     *
     * @param isAffected selects the pools to which the rule will apply, by ID.
     */
    static SurvivalRuleChange of(final BlockingQueries server, final long value, final IntPredicate isAffected) {
        if (value <= SurvivalRule.NONE.value()
                || value > Setting.SURVIVE_LOSS_OF.maximum()
                || new ClusterQueries(server).rules().level() < FeatureLevel.V0_8) {
            return NONE;
        }
        final SurvivalRule rule = SurvivalRule.get((short) value);
        final BlockingQueries state = CachingChannel.around(UnlicensedChannel.around(server));
        final SurvivalSpace survival = SurvivalSpace.of(state);
        final List<SurvivalSpaceRow> changed = survival.rows().stream()
                .filter(row -> isAffected.test(row.pool()) && row.rule() != rule)
                .toList();
        if (changed.isEmpty()) {
            return NONE;
        }
        final Fleet fleet = Fleet.of(state);
        final DataSafety safety = DataSafety.of(state);
        final Prediction prediction = Prediction.of(rule, state);
        final List<Effect> effects = new ArrayList<>();
        for (final SurvivalSpaceRow row : changed) {
            final String name = fleet.poolName(row.pool());
            final PoolDomains domains = survival.domains(row, rule, fleet);
            final HeadroomRow before = find(new CapacityQueries(state).headroom(), name, row.tier());
            effects.add(new Effect(
                    before,
                    prediction.newBytesAfter(before),
                    rule,
                    domains.count(),
                    row.layouts().stream()
                            // A pool that is full already refuses its extents without the rule too.
                            .filter(layout ->
                                    before.newBytes() == 0 ? !domains.canProtect(layout) : !domains.accepts(layout))
                            .map(layout ->
                                    RuleText.extents(layout) + ", which are in use: " + domains.whyRefused(layout))
                            .toList(),
                    safety.pool(row.pool(), row.tier()).orElse(null)));
        }
        return new SurvivalRuleChange(List.copyOf(effects));
    }

    private static HeadroomRow find(final List<HeadroomRow> rows, final String pool, final Tier tier) {
        return rows.stream()
                .filter(row -> row.name().equals(pool) && row.tier() == tier)
                .findFirst()
                .orElseThrow(() -> new ToolException(
                        "nothing was done: pool " + pool + " changed during the check; run the command again"));
    }

    /** Returns the question to confirm, if a pool has only one such domain or a layout in use will be refused. */
    Optional<String> question() {
        final List<String> pools = effects.stream()
                .filter(Effect::stopsWrites)
                .map(effect -> effect.before.name())
                .distinct()
                .toList();
        return pools.isEmpty()
                ? Optional.empty()
                : Optional.of("Set " + RuleText.setting(effects.getFirst().rule) + " for "
                        + (pools.size() == 1 ? "pool " : "pools ") + Lines.abbreviate(pools) + '?'
                        + NewRefusals.CONSEQUENCE);
    }

    /** Returns a paragraph for each pool and tier; empty if there is none. */
    String text() {
        final Lines lines = new Lines();
        effects.forEach(effect -> effect.addTo(lines));
        return lines.text();
    }

    List<Json.Fields> json() {
        return effects.stream().map(Effect::json).toList();
    }
}
