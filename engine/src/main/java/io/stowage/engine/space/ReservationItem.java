package io.stowage.engine.space;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.placement.FunnelCount;
import io.stowage.engine.placement.Placement;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * The base class for allocation and reposition items. It holds the placement request, the grant and the item's result.
 */
abstract class ReservationItem {
    final ChunkTable chunks;
    final NodeTable nodes;
    final Placement placement;
    final FunnelCount funnel;
    final Grant grant;
    final PlacementRequest request = new PlacementRequest();
    private ResultCode result = ResultCode.OK;
    private Reason reason = Reason.NONE;
    private long expected;
    private long found;

    ReservationItem(final Tables tables, final Placement placement, final FunnelCount funnel, final Grant grant) {
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.placement = placement;
        this.funnel = funnel;
        this.grant = grant;
    }

    /** Resets the result to OK for a new item. */
    final void clear() {
        result = ResultCode.OK;
        reason = Reason.NONE;
        expected = 0;
        found = 0;
        funnel.clear();
    }

    /**
     * Sets the preferred chunk for the first segment; an ID that is 0 or unknown means none. Call it after the excluded
     * chunks are set, because preferring one of them refuses the item.
     */
    final void prefer(final int id) {
        final int preferred = id == 0 ? RowTable.NONE : chunks.findById(id);
        request.prefer(preferred);
        if (preferred != RowTable.NONE && request.isExcluded(preferred)) {
            refuse(ResultCode.MALFORMED, Reason.PREFERS_EXCLUDED, 0, Integer.toUnsignedLong(id));
        }
    }

    /**
     * Refuses the item with {@code NO_DOMAIN} or {@code NO_SPACE} because no chunk can take the next segment, and
     * counts the chunks left after each placement filter.
     */
    final void refuseForChunks() {
        grant.countFunnel(funnel, request);
        refuse(funnel.lacksDomain() ? ResultCode.NO_DOMAIN : ResultCode.NO_SPACE, Reason.NONE);
    }

    /**
     * Replaces the refusal of {@link #refuseForChunks} with one that names the survival rule.
     *
     * @param obstacle {@code SURVIVAL_IMPOSSIBLE} or {@code SURVIVAL_DOMAIN_FULL}.
     * @param figure the result of {@link #figureOf} at the time of the refusal.
     */
    final void refuseForSurvival(final Reason obstacle, final long figure) {
        result = obstacle == Reason.SURVIVAL_IMPOSSIBLE ? ResultCode.NO_DOMAIN : ResultCode.NO_SPACE;
        reason = obstacle;
        expected = placement.survival().rule().value();
        found = figure;
    }

    /** Returns what a refusal for the survival rule reports as found: a node of the full domain, or a domain count. */
    final long figureOf(final Reason obstacle) {
        if (obstacle == Reason.SURVIVAL_IMPOSSIBLE) {
            return placement.survival().domains();
        }
        final int chunk =
                obstacle == Reason.SURVIVAL_DOMAIN_FULL ? placement.survival().chunkOfFullDomain() : RowTable.NONE;
        return chunk == RowTable.NONE ? 0 : Integer.toUnsignedLong(nodes.id(chunks.node(chunk)));
    }

    final void refuse(final ResultCode code, final Reason why) {
        refuse(code, why, 0, 0);
    }

    /** Records a refusal. The first one is kept, except that {@code MALFORMED} overrides any other result. */
    final void refuse(final ResultCode code, final Reason why, final long expectedValue, final long foundValue) {
        final boolean isFirst = result == ResultCode.OK;
        if (isFirst || (code == ResultCode.MALFORMED && result != ResultCode.MALFORMED)) {
            result = code;
            reason = why;
            expected = expectedValue;
            found = foundValue;
        }
    }

    /** Marks the item as partly granted. */
    final void markPartial() {
        result = ResultCode.PARTIAL;
    }

    /** Reports the item's result to the placement trace. */
    final void traceResult() {
        placement.endItem(result, tracedReason(), expected, found);
    }

    Reason tracedReason() {
        return reason;
    }

    final boolean isGranted() {
        return result == ResultCode.OK;
    }

    /** Closes placement's temporary free-space index. Call it once per command, after the last item. */
    final void end() {
        placement.end();
    }

    final ResultCode result() {
        return result;
    }

    final Reason reason() {
        return reason;
    }

    /** Replaces the reason for the item's refusal, and keeps its result code. */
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
