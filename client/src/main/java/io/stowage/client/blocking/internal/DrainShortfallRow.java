package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Tier;

/**
 * The additional free space that a drain would need to keep extents spread over as many zones and racks as now, in one
 * tier of a pool, and whether the drain can finish.
 *
 * @param missingBytes the estimated shortfall in the zones or racks of the drained chunks; 0 if there is none, too few
 *     zones or racks remain, the drain is not feasible, or the feature level is below 4.
 * @param pool the pool id.
 * @param tier the tier.
 * @param feasibility whether the drain can finish; {@link DrainRow#feasible} is false for both {@code NO} and
 *     {@code NOT_KNOWN}.
 * @param fitsBySums whether the total free space suffices, including that for rebuilds, although the last segments may
 *     still find no valid destination.
 */
public record DrainShortfallRow(long missingBytes, int pool, Tier tier, Feasibility feasibility, boolean fitsBySums) {
    static DrainShortfallRow of(final DrainReplyDecoder.RowsDecoder row) {
        return new DrainShortfallRow(
                row.spreadMissingBytes(),
                (int) row.pool(),
                row.tier(),
                row.feasible() == BooleanType.TRUE
                        ? Feasibility.YES
                        : row.feasibility() == Feasibility.NOT_KNOWN ? Feasibility.NOT_KNOWN : Feasibility.NO,
                row.fitsBySums() == BooleanType.TRUE);
    }
}
