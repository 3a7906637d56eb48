package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.DrainReplyDecoder;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Tier;

/**
 * The free space that a drain lacks to keep the spread in one tier of a pool, and how certain its end is.
 *
 * @param missingBytes in the zones or racks of the drained chunks, estimated; 0: none, too few of these remain, the drain is not feasible, or the feature level is below 4.
 * @param pool         id.
 * @param tier         of the pool.
 * @param feasibility  {@link DrainRow#feasible} is false for both {@code NO} and {@code NOT_KNOWN}.
 * @param fitsBySums   by the sums nothing is missing, rebuilds included, though the last segments may find no place; false from a server before 0.4.
 */
public record DrainShortfallRow(long missingBytes, int pool, Tier tier, Feasibility feasibility, boolean fitsBySums) {
    static DrainShortfallRow of(final DrainReplyDecoder.RowsDecoder row) {
        final long bytes = row.spreadMissingBytes();
        return new DrainShortfallRow(
                bytes == DrainReplyDecoder.RowsDecoder.spreadMissingBytesNullValue() ? 0 : bytes,
                (int) row.pool(),
                row.tier(),
                row.feasible() == BooleanType.TRUE
                        ? Feasibility.YES
                        : row.feasibility() == Feasibility.NOT_KNOWN ? Feasibility.NOT_KNOWN : Feasibility.NO,
                row.fitsBySums() == BooleanType.TRUE);
    }
}
