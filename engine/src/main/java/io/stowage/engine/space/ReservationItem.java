package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.table.RowTable;

/** What the items of all reservations share: a request to place, what is granted, and how it was decided. */
abstract class ReservationItem {
    final ChunkTable chunks;
    final Placement placement;
    final FunnelCount funnel;
    final Grant grant;
    final PlacementRequest request = new PlacementRequest();
    private ResultCode result = ResultCode.OK;
    private Reason reason = Reason.NONE;
    private long expected;
    private long found;

    ReservationItem(final ChunkTable chunks, final Placement placement, final FunnelCount funnel, final Grant grant) {
        this.chunks = chunks;
        this.placement = placement;
        this.funnel = funnel;
        this.grant = grant;
    }

    /** Starts an item that nothing speaks against so far. */
    final void clear() {
        result = ResultCode.OK;
        reason = Reason.NONE;
        expected = 0;
        found = 0;
        funnel.clear();
    }

    /** Prefers a chunk for the first segment; 0: none. To be called when those that are excluded are known. */
    final void prefer(final int id) {
        final int preferred = id == 0 ? RowTable.NONE : chunks.findById(id);
        request.prefer(preferred);
        if (preferred != RowTable.NONE && request.isExcluded(preferred)) {
            refuse(ResultCode.MALFORMED, Reason.PREFERS_EXCLUDED, 0, Integer.toUnsignedLong(id));
        }
    }

    /** No chunk is left for the next segment. */
    final void refuseForChunks() {
        grant.countFunnel(funnel, request);
        refuse(funnel.lacksDomain() ? ResultCode.NO_DOMAIN : ResultCode.NO_SPACE, Reason.NONE);
    }

    final void refuse(final ResultCode code, final Reason why) {
        refuse(code, why, 0, 0);
    }

    /** What is malformed counts before what the state does not allow, and what is found first before what follows. */
    final void refuse(final ResultCode code, final Reason why, final long expectedFigure, final long foundFigure) {
        final boolean isFirst = result == ResultCode.OK;
        if (isFirst || (code == ResultCode.MALFORMED && result != ResultCode.MALFORMED)) {
            result = code;
            reason = why;
            expected = expectedFigure;
            found = foundFigure;
        }
    }

    /** Only the first extents were granted. */
    final void cutShort() {
        result = ResultCode.PARTIAL;
    }

    /** The item is decided: tells whoever traces the placement. */
    final void decided() {
        placement.endItem(result, tracedReason(), expected, found);
    }

    Reason tracedReason() {
        return reason;
    }

    final boolean isGranted() {
        return result == ResultCode.OK;
    }

    /** The last item of a command is decided. */
    final void end() {
        placement.end();
    }

    final ResultCode result() {
        return result;
    }

    final Reason reason() {
        return reason;
    }

    /** Another reason for the same result. */
    final void reason(final Reason why) {
        reason = why;
    }

    final long expected() {
        return expected;
    }

    final long found() {
        return found;
    }
}
