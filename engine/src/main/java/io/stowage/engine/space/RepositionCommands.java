package io.stowage.engine.space;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EndRepositionsDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ExtentManagers;
import io.stowage.engine.command.Replies;
import io.stowage.engine.slots.Slots;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles the commands that start and end repositions (segment copies for rebuilds and moves). A reservation chooses
 * the sources and the destination, reserves space for the incoming copy (rx), and holds concurrency slots at both ends
 * until the extent manager reports the end. Items are independent.
 */
public final class RepositionCommands {
    private final ClusterTable cluster;
    private final ExtentManagers senders;
    private final ExtentManagerTable ems;
    private final Slots slots;
    private final ReservationSteps steps;
    private final RepositionItem item;
    private final Replies replies;
    private final ReserveForRepositionDecoder reserve = new ReserveForRepositionDecoder();
    private final ReserveForRepositionReplyEncoder reply = new ReserveForRepositionReplyEncoder();
    private final EndRepositionsDecoder ends = new EndRepositionsDecoder();

    public RepositionCommands(
            final Tables tables,
            final ExtentManagers senders,
            final Slots slots,
            final ReservationSteps steps,
            final RepositionItem item,
            final Replies replies) {
        cluster = tables.cluster;
        ems = tables.ems;
        this.senders = senders;
        this.slots = slots;
        this.steps = steps;
        this.item = item;
        this.replies = replies;
    }

    /**
     * Chooses the sources and destination of each requested rebuild or move, reserves space on the destination and, if
     * the sender asks for it, takes concurrent-copy slots at both ends. Each item is granted or refused on its own.
     */
    public void reserve(final CommandContext command) {
        reserve.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        if (!steps.accepts(command, reserve.version())) {
            return;
        }
        final RepositionKind kind = reserve.kind();
        final ReserveForRepositionDecoder.ItemsDecoder items = reserve.items();
        if (kind != RepositionKind.RECOVER && kind != RepositionKind.MIGRATE) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_ENUM, 0, reserve.kindRaw());
        } else if (steps.tryOpen(command, reserve.version(), items.count())) {
            item.takesSlots(cluster.level() >= FeatureLevel.V0_2 && reserve.takesSlots() == BooleanType.TRUE);
            grant(command, items, kind);
            steps.end(command);
        }
    }

    private void grant(
            final CommandContext command,
            final ReserveForRepositionDecoder.ItemsDecoder items,
            final RepositionKind kind) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        final ReserveForRepositionReplyEncoder.ItemsEncoder granted = reply.itemsCount(items.count());
        int sourcesLeft = Limits.MAX_SEGMENTS_PER_REQUEST;
        while (items.hasNext()) {
            item.decode(items.next(), kind, sourcesLeft);
            item.grant(steps.em(), reserve.version(), command.timestampMs());
            item.traceResult();
            sourcesLeft -= item.rankedSources();
            item.encode(granted.next());
            steps.count(item);
        }
        item.end();
        steps.encode(reply.header(), command);
        reply.expected(steps.expected()).found(steps.found());
        replies.send(command, reply.encodedLength());
    }

    /**
     * Frees the concurrency slots of finished rebuilds and moves. Space reports and their corrections update the space
     * separately.
     */
    public void end(final CommandContext command) {
        ends.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int em = senders.identify(command);
        if (em == RowTable.NONE) {
            return;
        }
        final long below = ends.version() == 0 ? Long.MAX_VALUE : ends.version();
        int row = ems.firstReposition(em);
        long lowest = Long.MAX_VALUE;
        for (final EndRepositionsDecoder.EndedDecoder each = ends.ended(); each.hasNext(); ) {
            final long first = each.next().first();
            final long last = each.last();
            if (first == last && ends.version() == 0) {
                slots.end(command, em, first);
                lowest = 0; // The row at which the next range would start may be gone.
            } else {
                row = slots.endBetween(command, last < lowest ? row : ems.firstReposition(em), first, last, below);
                lowest = first;
            }
        }
        senders.markSeen(command, em);
        replies.send(command, ResultCode.OK);
    }
}
