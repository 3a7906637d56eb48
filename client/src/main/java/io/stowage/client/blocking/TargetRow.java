package io.stowage.client.blocking;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TargetsReplyDecoder;

/**
 * What a chunk holds of a tier, and should hold.
 *
 * @param capacityBytes valid capacity.
 * @param loadBytes     what it holds once all moves under way are done; thin data as stored.
 * @param targetBytes   what it should hold.
 * @param chunk         chunk id.
 * @param refusals      moves off it that were refused for another reason than a slot, since balance or its removal began.
 * @param refusedReason reason of the last one.
 * @param refusedResult its result; OK: there was none.
 * @param role          what the plan wants of it.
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
