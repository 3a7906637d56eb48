package io.stowage.server.cluster.members;

import io.stowage.codecs.MemberListReplyEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.engine.Engine;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.config.MemberEndpoints;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the engine's member list to this member: updates the media driver's name resolver, and stores the list in a
 * file. {@link MoveWatch} decides whether this member must stop as a result. Confined to the service thread.
 */
public final class MemberMoves {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberMoves.class);

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final Engine engine;
    private final ClusterReplies replies;
    private final MemberListRules rules;
    private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MemberListReplyEncoder replyEncoder = new MemberListReplyEncoder();

    public MemberMoves(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final Engine engine,
            final ClusterReplies replies) {
        this.ctx = ctx;
        this.names = names;
        this.engine = engine;
        this.replies = replies;
        this.rules = new MemberListRules(ctx.members());
    }

    /** Returns the reason to refuse a member list that does not match the configuration, or {@link Reason#NONE}. */
    public Reason validate(final DirectBuffer buffer, final int offset, final int length) {
        return rules.validate(buffer, offset, length);
    }

    public MemberListRules rules() {
        return rules;
    }

    /**
     * Passes the engine's list of member hosts to the name resolver and saves it to a file, if it is newer than the
     * resolver's. A failed write is only logged. Call after applying a list or loading a snapshot.
     */
    public void onList() {
        final ListedHosts list = list();
        if (!names.accept(list)) {
            return;
        }
        LOGGER.info(
                "member {} knows the member list of generation {}: {}",
                ctx.memberId(),
                list.generation(),
                list.hosts());
        try {
            MemberListFile.write(ctx.directory(), list);
        } catch (final IOException e) {
            LOGGER.error(
                    "the member list of generation {} cannot be stored in {} ({}); check free space and"
                            + " permissions: until the next list, this member starts with the previous one",
                    list.generation(),
                    ctx.directory(),
                    FileErrors.describe(e));
        }
    }

    /** Replies to a query with the member list and each member's configured endpoint. */
    public void answer(final long sessionId, final long correlationId) {
        final ListedHosts list = list();
        replyEncoder.wrapAndApplyHeader(answer, 0, headerEncoder);
        final ReplyHeaderEncoder of = replyEncoder.header();
        of.correlationId(correlationId)
                .position(engine.position())
                .reason(Reason.NONE)
                .result(ResultCode.OK);
        for (int i = 0; i < ReplyHeaderEncoder.reservedLength(); i++) {
            of.reserved(i, (short) 0);
        }
        final MemberListReplyEncoder.RowsEncoder rows = replyEncoder
                .generation(list.generation())
                .rowsCount(ctx.members().size());
        for (final MemberEndpoints.Member member : ctx.members().members()) {
            rows.next().member(member.id()).host(list.host(member.id())).endpoint(endpoint(member));
        }
        replies.onReply(sessionId, answer, 0, MessageHeaderEncoder.ENCODED_LENGTH + replyEncoder.encodedLength());
    }

    /**
     * Returns a member's ingress endpoint, or an empty string in the unlikely case that it is too long for the reply
     * field.
     */
    private static String endpoint(final MemberEndpoints.Member member) {
        final String text = member.ingress();
        return text.length() <= MemberListReplyEncoder.RowsEncoder.endpointLength() ? text : "";
    }

    private ListedHosts list() {
        return new ListedHosts(engine.memberListGeneration(), engine.memberHosts());
    }
}
