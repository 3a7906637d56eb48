package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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

    /** Reads one page. The reply of a server before version 0.8 gives no rows. */
    static List<SurvivalSpaceRow> of(final HeadroomReplyDecoder reply) {
        final List<SurvivalSpaceRow> rows = new ArrayList<>();
        for (final HeadroomReplyDecoder.RowsDecoder row : reply.rows()) {
            if (row.survivalRule() != SurvivalRule.NULL_VAL) {
                rows.add(new SurvivalSpaceRow(
                        (int) row.pool(),
                        row.tier(),
                        row.survivalRule(),
                        List.of(),
                        (int) row.survivalDomains(),
                        row.unprotectedWidths(),
                        row.survivalStrandedBytes(),
                        (int) row.fullDomainNode(),
                        row.rebuildAllowanceBytes()));
            }
        }
        final Map<List<Object>, List<LayoutRow>> layouts = new HashMap<>();
        for (final HeadroomReplyDecoder.LayoutsDecoder layout : reply.layouts()) {
            layouts.computeIfAbsent(List.of((int) layout.pool(), layout.tier()), first -> new ArrayList<>())
                    .add(new LayoutRow(layout.width(), layout.tolerance(), layout.known() == BooleanType.TRUE));
        }
        rows.replaceAll(row -> row.with(layouts.getOrDefault(List.<Object>of(row.pool, row.tier), List.of())));
        return rows;
    }

    private SurvivalSpaceRow with(final List<LayoutRow> inUse) {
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
