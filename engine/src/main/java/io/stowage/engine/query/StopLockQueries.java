package io.stowage.engine.query;

import static io.stowage.engine.state.StopCheckTable.LOCK;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StopLockReplyEncoder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.StopCheckTable;
import io.stowage.engine.state.StopCheckTable.Field;
import io.stowage.engine.state.StopNodeTable;
import io.stowage.engine.state.Tables;

/** Answers queries for the holder of the stop lock, which lets only one operator at a time take nodes down. */
final class StopLockQueries {
    private final StopCheckTable checks;
    private final StopNodeTable sets;
    private final Replies replies;
    private final StopLockReplyEncoder reply = new StopLockReplyEncoder();

    StopLockQueries(final Tables tables, final Replies replies) {
        checks = tables.stopChecks;
        sets = tables.stopNodes;
        this.replies = replies;
    }

    void stopLock(final CommandContext query) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), query, ResultCode.OK, Reason.NONE);
        reply.owner(checks.get(LOCK, Field.OWNER))
                .leftMs(Math.max(0, checks.get(LOCK, Field.DEADLINE) - query.timestampMs()))
                .nodes(checks.is(LOCK, Field.IS_HOLDING) ? sets.size(LOCK) : 0);
        checks.copyHolder(LOCK, replies.buffer(), reply.offset() + StopLockReplyEncoder.holderEncodingOffset());
        replies.send(query, reply.encodedLength());
    }
}
