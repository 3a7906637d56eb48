package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.LayoutsQueryDecoder;
import io.stowage.codecs.LayoutsReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import io.stowage.engine.candidate.HeadroomMeasure;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.LayoutTable;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import java.util.function.IntPredicate;

/** Lists the layouts in use, with the space left for each. A cursor numbers every combination of pool row, tier and width. */
final class LayoutQueries {
    private static final int WIDTHS = Limits.MAX_SEGMENTS_PER_EXTENT + 1;

    private final PoolTable pools;
    private final ExtentWidthTable widths;
    private final LayoutTable layouts;
    private final Replies replies;
    private final HeadroomMeasure headroom;
    private final IntPredicate isInUse = this::isInUse;
    private final Page page = new Page();
    private final LayoutsQueryDecoder query = new LayoutsQueryDecoder();
    private final LayoutsReplyEncoder reply = new LayoutsReplyEncoder();

    LayoutQueries(final Tables tables, final Replies replies, final HeadroomMeasure headroom) {
        this.headroom = headroom;
        pools = tables.pools;
        widths = tables.extentWidths;
        layouts = tables.layouts;
        this.replies = replies;
    }

    void layouts(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        page.select(
                query.after(),
                query.pageSize(),
                LayoutsReplyEncoder.RowsEncoder.sbeBlockLength(),
                pools.highWater() * SpaceClass.TIERS * WIDTHS,
                isInUse);
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final LayoutsReplyEncoder.RowsEncoder rows = reply.next(page.next()).rowsCount(page.count());
        int measured = -1;
        for (int cursor = page.first(), left = page.count(); left > 0; cursor++) {
            if (isInUse(cursor)) {
                if (measured != cursor / WIDTHS) {
                    measured = cursor / WIDTHS;
                    headroom.measureFreeSpace(pool(cursor), tier(cursor));
                }
                encode(rows.next(), pool(cursor), tier(cursor), cursor % WIDTHS);
                left--;
            }
        }
        replies.send(command, reply.encodedLength());
    }

    private void encode(final LayoutsReplyEncoder.RowsEncoder row, final int pool, final int tier, final int width) {
        row.pool(pools.id(pool))
                .tier(Tier.get((short) tier))
                .width((short) width)
                .tolerance((short) layouts.tolerance(pool, tier, width))
                .known(layouts.isKnown(pool, tier, width) ? BooleanType.TRUE : BooleanType.FALSE)
                .newBytes(headroom.newBytes(pool, tier, width));
    }

    private boolean isInUse(final int cursor) {
        return pools.isUsed(pool(cursor))
                && (widths.inUse(pool(cursor), tier(cursor)) & (1L << (cursor % WIDTHS))) != 0;
    }

    private static int pool(final int cursor) {
        return cursor / WIDTHS / SpaceClass.TIERS;
    }

    private static int tier(final int cursor) {
        return cursor / WIDTHS % SpaceClass.TIERS;
    }
}
