package io.stowage.engine.space;

import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.RowTable;

/**
 * Handles {@code ReserveForAllocation}, which chooses chunks for new segments and reserves their space in one step.
 *
 * <p>Items are independent. Each is granted in full or refused, unless it allows a partial result.
 */
public final class AllocationCommands {
    private final ReservationSteps steps;
    private final AllocationItem item;
    private final Replies replies;
    private final ReserveForAllocationDecoder reserve = new ReserveForAllocationDecoder();
    private final ReserveForAllocationReplyEncoder reply = new ReserveForAllocationReplyEncoder();

    public AllocationCommands(final ReservationSteps steps, final AllocationItem item, final Replies replies) {
        this.steps = steps;
        this.item = item;
        this.replies = replies;
    }

    /**
     * Chooses chunks for the requested new segments and reserves their space. Replies with each item's locations or
     * refusal, unless the whole request is rejected.
     */
    public void reserve(final CommandContext command) {
        reserve.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (!steps.accepts(command, reserve.version())) {
            return;
        }
        final ReserveForAllocationDecoder.ItemsDecoder items = reserve.items();
        if (steps.tryOpen(command, reserve.version(), items.count())) {
            grant(command, items);
            item.predictNext();
            steps.end(command);
        }
    }

    private void grant(final CommandContext command, final ReserveForAllocationDecoder.ItemsDecoder items) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        final ReserveForAllocationReplyEncoder.ItemsEncoder granted = reply.itemsCount(items.count());
        item.begin(command.header().role() == Role.EXTENT_MANAGER ? steps.em() : RowTable.NONE, command.timestampMs());
        int segmentsLeft = Limits.MAX_SEGMENTS_PER_REQUEST;
        while (items.hasNext()) {
            item.decode(items.next(), segmentsLeft, command.timestampMs());
            item.grant();
            item.traceResult();
            segmentsLeft -= item.grantedSegments();
            item.encode(granted.next());
            steps.count(item);
        }
        item.end();
        steps.encode(reply.header(), command);
        reply.expected(steps.expected()).found(steps.found());
        replies.send(command, reply.encodedLength());
    }
}
