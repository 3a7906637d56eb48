package io.stowage.server.health;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.SurvivalSpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How the survival rule limits the free space of each pool, with the settings that say what a chunk can take.
 *
 * @param rows each tier of each pool, with or without a rule.
 * @param areNodesApart whether {@code MIN_SPREAD} is {@code NODE}.
 * @param newDataHeadroomPpm the share of each chunk that new data leaves free.
 */
public record SurvivalSpace(
        List<SurvivalSpaceRow> rows, boolean areNodesApart, long newDataHeadroomPpm, long extentBytes) {
    /** The value for a cluster without chunks. */
    public static final SurvivalSpace NONE = new SurvivalSpace(List.of(), true, 0, 1);

    public static SurvivalSpace of(final BlockingQueries state) {
        final List<ConfigRow> config = state.config();
        return new SurvivalSpace(
                new CapacityQueries(state).survivalSpace(),
                MinSpread.isNode(config),
                config.stream()
                        .filter(row -> row.key() == ConfigKey.HEADROOM_NEW_PPM)
                        .mapToLong(ConfigRow::value)
                        .sum(),
                ExtentSize.of(config).bytes());
    }

    /** Returns the pool tiers that have a rule. */
    public List<SurvivalSpaceRow> ruled() {
        return rows.stream().filter(row -> row.rule() != SurvivalRule.NONE).toList();
    }

    /** Returns the figures of a pool's tier; empty if it has no rule. */
    public Optional<SurvivalSpaceRow> of(final int pool, final Tier tier) {
        return rows.stream()
                .filter(row -> row.pool() == pool && row.tier() == tier && row.rule() != SurvivalRule.NONE)
                .findFirst();
    }

    public PoolLayouts layouts(final int pool, final Tier tier) {
        return rows.stream()
                .filter(row -> row.pool() == pool && row.tier() == tier)
                .findFirst()
                .map(row -> PoolLayouts.of(row.layouts()))
                .orElse(PoolLayouts.PLAIN);
    }

    /** Returns whether a layout in use is refused for lack of space or nodes, although the rule could protect it. */
    boolean refusesALayout(final HeadroomRow tier) {
        return rows.stream()
                .filter(row -> row.pool() == tier.pool()
                        && row.tier() == tier.tier()
                        && row.layouts().size() > 1)
                .anyMatch(row -> row.layouts().stream()
                        .anyMatch(layout ->
                                layout.newBytes() == 0 && !row.unprotected().contains(layout)));
    }

    /** Returns the domains that a pool's tier has under a rule. The fleet must have all chunks of the pool. */
    public PoolDomains domains(final SurvivalSpaceRow row, final SurvivalRule rule, final Fleet fleet) {
        return new PoolDomains(fleet, row.pool(), row.tier(), rule, this);
    }

    /**
     * Returns the most raw bytes that a pool's tier could hold under its rule, with the least demanding layout in use;
     * empty without a rule or data. The fleet must have all chunks that are to count.
     */
    public Optional<Long> usableBytes(final HeadroomRow tier, final Fleet fleet) {
        return of(tier.pool(), tier.tier())
                .flatMap(row -> row.layouts().stream()
                        .map(domains(row, row.rule(), fleet)::usableBytes)
                        .max(Long::compare));
    }

    /** Returns whether the rule refuses every layout in use, or any at all, whatever the free space. */
    public boolean protectsNothing(final HeadroomRow tier) {
        return of(tier.pool(), tier.tier())
                .filter(SurvivalSpace::protectsNothing)
                .isPresent();
    }

    static boolean protectsNothing(final SurvivalSpaceRow row) {
        return row.domains() == 1
                || (!row.layouts().isEmpty() && row.unprotected().equals(row.layouts()));
    }

    /**
     * Describes what the rule keeps from new data in a pool's tier: layouts that it refuses, and free space that it
     * strands. The fleet must have the row's node.
     */
    public List<String> limits(final HeadroomRow tier, final Fleet fleet) {
        return of(tier.pool(), tier.tier()).map(row -> limits(row, fleet)).orElse(List.of());
    }

    private static List<String> limits(final SurvivalSpaceRow row, final Fleet fleet) {
        final String setting = RuleText.setting(row.rule());
        if (row.domains() == 1) {
            return List.of(setting + " refuses all new extents: the pool has only one " + RuleText.noun(row.rule()));
        }
        final List<String> lines = new ArrayList<>();
        if (!row.unprotected().isEmpty()) {
            lines.add(setting + " refuses new "
                    + RuleText.list(
                            row.unprotected().stream().map(RuleText::extents).toList()));
        }
        if (row.fullDomainNode() != 0) {
            lines.add(Figures.bytes(row.strandedBytes()) + " raw cannot be used"
                    + PoolLayouts.of(row.layouts()).qualifier() + " under " + setting + "; "
                    + RuleText.domain(row.rule(), fleet, row.fullDomainNode()) + " has the least free space");
        }
        return List.copyOf(lines);
    }

    /**
     * Says how much capacity to add to a pool's tier, and in which domains if it has a rule.
     *
     * @param evenBytes the capacity to add if all domains grow in proportion.
     * @param wantedBytes the raw bytes of new data that should fit afterwards.
     */
    String addition(final HeadroomRow tier, final Fleet fleet, final long evenBytes, final long wantedBytes) {
        final SurvivalSpaceRow row =
                of(tier.pool(), tier.tier()).filter(this::limitsDomains).orElse(null);
        final String additions = row == null ? "" : additions(row, fleet, wantedBytes);
        if (row == null || additions.isEmpty()) {
            return anywhere(evenBytes);
        }
        return wantedBytes <= row.rebuildAllowanceBytes()
                ? "more disk capacity of about " + additions
                : anywhere(evenBytes) + ", including " + additions;
    }

    /** Says how much capacity to add for thin data, and which domain needs it first if the rule strands free space. */
    String thinAddition(final HeadroomRow tier, final Fleet fleet, final long evenBytes) {
        return anywhere(evenBytes)
                + of(tier.pool(), tier.tier())
                        .filter(row -> row.fullDomainNode() != 0)
                        .map(row -> ", first in " + RuleText.domain(row.rule(), fleet, row.fullDomainNode()))
                        .orElse("");
    }

    /** Returns whether the rule limits where segments go, beyond what {@code MIN_SPREAD} does. */
    boolean limitsDomains(final SurvivalSpaceRow row) {
        return row.rule() != SurvivalRule.NODE || !areNodesApart;
    }

    private static String anywhere(final long bytes) {
        return "about " + Figures.bytes(bytes) + " more disk capacity";
    }

    /** Lists the capacity that each domain lacks for the layout that needs most; empty if none lacks any. */
    private String additions(final SurvivalSpaceRow row, final Fleet fleet, final long bytes) {
        final PoolDomains domains = domains(row, row.rule(), fleet);
        return row.layouts().stream()
                .filter(domains::canProtect)
                .map(layout -> domains.additions(layout, bytes))
                .filter(additions -> !additions.isEmpty())
                .max(Comparator.comparingLong(additions -> additions.stream()
                        .mapToLong(PoolDomains.Addition::bytes)
                        .sum()))
                .map(additions -> RuleText.list(
                        additions.stream().map(PoolDomains.Addition::text).toList()))
                .orElse("");
    }
}
