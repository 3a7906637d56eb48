package io.stowage.client.blocking.internal;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;

/**
 * An extent manager's participation in balancing and drains.
 *
 * @param reportedBytes the nominal size of the segments in its last report.
 * @param em the extent manager's id.
 * @param segmentsOnRemoving the number of its reported segments on chunks that are REMOVING and not LOST.
 * @param silentMs how long it has been unresponsive; 0 unless that exceeds {@code EM_SESSION_TIMEOUT_MS}.
 * @param takesMoves whether it carries out moves for balancing.
 * @param refusedMs the time since one of its moves off a REMOVING chunk was last refused; -1 if none was.
 * @param refusedChunk the id of the chunk that this move should have left.
 * @param refusedResult the result code of that refusal.
 * @param refusedReason the reason for that refusal.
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
