package io.stowage.server.cluster.service;

import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MemberCredentialStatusDecoder;
import io.stowage.codecs.MemberStateHashDecoder;
import io.stowage.engine.Engine;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.agreement.CredentialReports;
import io.stowage.server.cluster.agreement.StateHashes;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.leadership.LeadershipControl;
import io.stowage.server.cluster.members.MemberMoves;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the members settle among themselves: who leads, and whether their states are the same, which comes out of the log like
 * everything else and goes into no engine and no journal; and where they run, which is state. Belongs to the service's thread.
 *
 * <p>A change of the leader does not touch the state. It changes who answers, and who speaks with chunks; clients find the new leader by
 * themselves.
 */
final class MemberCoordinator {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberCoordinator.class);

    private final int memberId;
    private final ClusterReplies replies;
    private final LeadershipControl leadership;
    private final StateHashes hashes;
    private final CredentialReports credentials;
    private final MemberMoves moves;
    private final @Nullable ChunkFeed chunkFeed;

    MemberCoordinator(
            final ClusterMemberContext ctx,
            final MemberHost host,
            final Engine engine,
            final ClusterSessions sessions,
            final ClusterReplies replies,
            final @Nullable ChunkFeed chunkFeed) {
        this.memberId = ctx.memberId();
        this.replies = replies;
        this.leadership =
                new LeadershipControl(ctx.memberId(), host.handOver(), host.maintenance(), engine, sessions, replies);
        this.hashes = new StateHashes(ctx, host.hashPublisher(), engine, replies);
        this.credentials = new CredentialReports(ctx, host.doors(), host.hashPublisher(), engine, replies);
        engine.troublesOfHost(credentials::addTo);
        engine.memberStatusOfHost(host.statuses()::writeTo);
        this.moves = new MemberMoves(ctx, host.names(), engine, replies);
        this.chunkFeed = chunkFeed;
    }

    /** The state is where it begins: fresh, or loaded. */
    void begin() {
        hashes.join();
        moves.onList();
    }

    /** A member was elected, this one or another, and leads from a position of the replicated log on; every member reads it there. */
    void beginTerm(final int leader, final long termId, final long logPosition) {
        LOGGER.info(
                "member {}: member {} leads, in term {} from position {} of the replicated log",
                memberId,
                leader,
                termId,
                logPosition);
        replies.leadershipTermId(termId);
        hashes.beginTerm(logPosition);
    }

    /** This member begins to lead: it answers all sessions, and hands over if its node is in maintenance. */
    void lead() {
        replies.lead();
        leadership.lead();
    }

    /** This member leads no longer, or the leader is not known: it answers nobody. */
    void follow() {
        replies.follow();
        leadership.follow();
        if (chunkFeed != null) {
            chunkFeed.follow();
        }
    }

    /** This member leaves the cluster, for good or to hand over. Aeron tells no change of its role then. */
    void leave() {
        if (chunkFeed != null) {
            chunkFeed.leave();
        }
    }

    /** Where the members shall run, which is state. */
    MemberMoves moves() {
        return moves;
    }

    /** Whether a message is one of members, and none of the engine. */
    boolean concerns(final int templateId) {
        return templateId == MemberStateHashDecoder.TEMPLATE_ID
                || templateId == MemberControlDecoder.TEMPLATE_ID
                || templateId == MemberCredentialStatusDecoder.TEMPLATE_ID;
    }

    /** A message that concerns members, which the screen has let through. */
    void onMessage(final ClusterSession session, final int templateId, final DirectBuffer buffer, final int offset) {
        if (templateId == MemberControlDecoder.TEMPLATE_ID) {
            leadership.onCommand(session, buffer, offset);
        } else if (templateId == MemberCredentialStatusDecoder.TEMPLATE_ID) {
            credentials.onReport(session, buffer, offset);
        } else {
            hashes.onVote(session, buffer, offset);
        }
    }

    /** An entry was applied, which ends at a position of the cluster's log. On the hot path. */
    void onApplied(final long logPosition, final DirectBuffer buffer, final int offset, final int length) {
        hashes.onPosition(logPosition);
        leadership.onApplied(buffer, offset, length);
    }

    int work(final long nowNs) {
        credentials.work(nowNs);
        return leadership.work(nowNs);
    }

    /** Hashes of members' states that were compared. */
    long votes() {
        return hashes.votes();
    }

    /** Positions at which a majority had the hash of this member. */
    long agreements() {
        return hashes.agreements();
    }
}
