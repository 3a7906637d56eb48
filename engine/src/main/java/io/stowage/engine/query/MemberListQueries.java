package io.stowage.engine.query;

import io.stowage.codecs.MemberListReplyEncoder;
import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.MemberListTable;
import java.util.function.Consumer;

/** Answers queries for the member list, and for member status, which the server supplies. */
final class MemberListQueries {
    private final Replies replies;
    private final MemberListTable members;
    private final MemberListReplyEncoder reply = new MemberListReplyEncoder();
    private final MemberStatusReplyEncoder status = new MemberStatusReplyEncoder();
    private Consumer<MemberStatusReplyEncoder> host = standalone -> standalone.rowsCount(0);

    MemberListQueries(final Replies replies, final MemberListTable members) {
        this.replies = replies;
        this.members = members;
    }

    void statusOfHost(final Consumer<MemberStatusReplyEncoder> value) {
        host = value;
    }

    void memberStatus(final CommandContext query) {
        status.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(status.header(), query, ResultCode.OK, Reason.NONE);
        host.accept(status);
        replies.send(query, status.encodedLength());
    }

    void memberList(final CommandContext query) {
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), query, ResultCode.OK, Reason.NONE);
        reply.generation(members.generation());
        final MemberListReplyEncoder.RowsEncoder rows = reply.rowsCount(members.count());
        for (int row = 0; row < members.count(); row++) {
            rows.next().member(members.member(row)).endpoint("");
            members.copyHost(
                    row,
                    replies.buffer(),
                    reply.limit()
                            - MemberListReplyEncoder.RowsEncoder.sbeBlockLength()
                            + MemberListReplyEncoder.RowsEncoder.hostEncodingOffset());
        }
        replies.send(query, reply.encodedLength());
    }
}
