package io.stowage.client.blocking.internal;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TargetsReplyDecoder;

/**
 * The current and target amount of data in one tier of a chunk, according to the balance plan.
 *
 * @param capacityBytes the capacity, excluding failed space.
 * @param loadBytes the data on the chunk once all running moves have finished, with thin data counted as stored.
 * @param targetBytes the data that the chunk should hold.
 * @param chunk the chunk id.
 * @param refusals the number of moves off the chunk that were refused since balancing or its drain began, except for
 *     lack of a slot.
 * @param refusedReason the reason for the last such refusal.
 * @param refusedResult the result code of the last such refusal; {@code OK} if there was none.
 * @param role the chunk's role in the plan.
 */
public record TargetRow(
        long capacityBytes,
        long loadBytes,
        long targetBytes,
        int chunk,
        int refusals,
        Reason refusedReason,
        ResultCode refusedResult,
        BalanceRole role) {
    static TargetRow of(final TargetsReplyDecoder.RowsDecoder row) {
        return new TargetRow(
                row.capacityBytes(),
                row.loadBytes(),
                row.targetBytes(),
                (int) row.chunk(),
                (int) row.refusals(),
                row.refusedReason(),
                row.refusedResult(),
                row.role());
    }
}
