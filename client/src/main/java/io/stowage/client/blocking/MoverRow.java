package io.stowage.client.blocking;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * An extent manager's part in balance and drains.
 *
 * @param reportedBytes      nominal bytes of its last report.
 * @param em                 extent manager id.
 * @param segmentsOnRemoving segments that it has reported on chunks that are REMOVING and not LOST.
 * @param silentMs           how long it is silent, milliseconds; 0: not beyond EM_SESSION_TIMEOUT_MS.
 * @param takesMoves         it takes part in balance.
 * @param refusedMs          how long ago a move off a REMOVING chunk was last refused, milliseconds; -1: never.
 * @param refusedChunk       the chunk of that segment.
 * @param refusedResult      the refusal.
 * @param refusedReason      its reason.
 */
public record MoverRow(
        long reportedBytes,
        int em,
        long segmentsOnRemoving,
        long silentMs,
        boolean takesMoves,
        long refusedMs,
        int refusedChunk,
        ResultCode refusedResult,
        Reason refusedReason) {
    static MoverRow of(final EmsReplyDecoder.RowsDecoder row) {
        return new MoverRow(
                row.reportedBytes(),
                (int) row.em(),
                row.segmentsOnRemoving(),
                row.silentMs(),
                row.takesMoves() == BooleanType.TRUE,
                row.refusedMs(),
                (int) row.refusedChunk(),
                row.refusedResult(),
                row.refusedReason());
    }
}
