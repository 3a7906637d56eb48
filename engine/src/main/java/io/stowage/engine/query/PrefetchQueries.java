package io.stowage.engine.query;

import io.stowage.codecs.PrefetchQueryDecoder;
import io.stowage.codecs.PrefetchReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Limits;
import io.stowage.engine.candidate.PrefetchAllowance;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/** The allowance for prefetched placements. It is 0 for an extent that cannot exist; a reservation for it gets the reason. */
final class PrefetchQueries {
    private static final int DEFAULT_POOL_ROW = 0;

    private final ClusterTable cluster;
    private final PoolTable pools;
    private final Replies replies;
    private final PrefetchAllowance allowance;
    private final PrefetchQueryDecoder query = new PrefetchQueryDecoder();
    private final PrefetchReplyEncoder reply = new PrefetchReplyEncoder();

    PrefetchQueries(final Tables tables, final Replies replies, final PrefetchAllowance allowance) {
        cluster = tables.cluster;
        pools = tables.pools;
        this.replies = replies;
        this.allowance = allowance;
    }

    void prefetch(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final long extents = extents(command.timestampMs());
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        replies.send(command, reply.extents(extents).encodedLength());
    }

    private long extents(final long nowMs) {
        final int pool = query.pool() == 0 ? DEFAULT_POOL_ROW : pools.findById((int) query.pool());
        final long bytes = query.segmentBytes();
        final int width = query.segments();
        if (pool == RowTable.NONE
                || (query.tierRaw() | query.provisionRaw() | query.priorityRaw()) > 1
                || bytes < 1
                || bytes > Limits.MAX_BYTES
                || width < 1
                || width > Limits.MAX_SEGMENTS_PER_EXTENT
                || cluster.isLicenceExpired(nowMs)) {
            return 0;
        }
        return allowance.extents(
                pool, SpaceClass.of(query.tierRaw(), query.provisionRaw(), query.priorityRaw()), bytes, width, nowMs);
    }
}
