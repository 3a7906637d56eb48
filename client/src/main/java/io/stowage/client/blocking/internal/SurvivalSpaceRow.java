package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.LayoutsReplyDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import java.util.List;

/**
 * What the survival rule ({@code SURVIVE_LOSS_OF}) means for the free space of one tier of a pool. Without a rule, only
 * the layouts are given, and the other figures are 0.
 *
 * @param pool the pool id.
 * @param tier the tier.
 * @param rule the rule that applies to the pool.
 * @param layouts the layouts in use, the narrowest first.
 * @param domains the number of the rule's failure domains with a chunk that is not being removed.
 * @param unprotectedWidths bit w is set if extents of w segments are in use, and no placement of them meets the rule.
 * @param strandedBytes the free space that only the rule keeps from new data.
 * @param fullDomainNode the id of a node in the domain with the least free space; 0 if the rule strands nothing.
 * @param rebuildAllowanceBytes the new data that the rebuild headroom alone would allow.
 */
public record SurvivalSpaceRow(
        int pool,
        Tier tier,
        SurvivalRule rule,
        List<LayoutRow> layouts,
        int domains,
        long unprotectedWidths,
        long strandedBytes,
        int fullDomainNode,
        long rebuildAllowanceBytes) {
    /** Makes an immutable copy of the layouts. */
    public SurvivalSpaceRow {
        layouts = List.copyOf(layouts);
    }

    /** Reads a row without its layouts. */
    static SurvivalSpaceRow of(final HeadroomReplyDecoder.RowsDecoder row) {
        return new SurvivalSpaceRow(
                (int) row.pool(),
                row.tier(),
                row.survivalRule(),
                List.of(),
                (int) row.survivalDomains(),
                row.unprotectedWidths(),
                row.survivalStrandedBytes(),
                (int) row.fullDomainNode(),
                row.rebuildAllowanceBytes());
    }

    /** A layout with the pool and tier in which it is used. */
    record UsedLayout(int pool, Tier tier, LayoutRow layout) {
        static UsedLayout of(final LayoutsReplyDecoder.RowsDecoder row) {
            return new UsedLayout(
                    (int) row.pool(),
                    row.tier(),
                    new LayoutRow(
                            row.width(),
                            row.tolerance(),
                            row.known() == BooleanType.TRUE,
                            Math.max(LayoutRow.NOT_MEASURED, row.newBytes())));
        }
    }

    /** Returns a copy with those of the layouts that belong to this pool and tier. */
    SurvivalSpaceRow with(final List<UsedLayout> all) {
        final List<LayoutRow> inUse = all.stream()
                .filter(used -> used.pool() == pool && used.tier() == tier)
                .map(UsedLayout::layout)
                .toList();
        return new SurvivalSpaceRow(
                pool,
                tier,
                rule,
                inUse,
                domains,
                unprotectedWidths,
                strandedBytes,
                fullDomainNode,
                rebuildAllowanceBytes);
    }

    /** {@return the layouts in use whose new extents are refused whatever the free space} */
    public List<LayoutRow> unprotected() {
        return layouts.stream()
                .filter(layout -> (unprotectedWidths >>> layout.width() & 1) != 0)
                .toList();
    }
}
