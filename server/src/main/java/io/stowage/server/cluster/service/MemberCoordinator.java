package io.stowage.server.cluster.service;

import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MemberCredentialStatusDecoder;
import io.stowage.codecs.MemberStateHashDecoder;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Troubles;
import io.stowage.server.cluster.agreement.CredentialReports;
import io.stowage.server.cluster.agreement.MemberLimits;
import io.stowage.server.cluster.agreement.StateHashes;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.leadership.LeadershipControl;
import io.stowage.server.cluster.lifecycle.ElectionHistory;
import io.stowage.server.cluster.members.MemberMoves;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.host.MemoryDirectory;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches leadership changes and member messages to a member's components. Leadership transfers and state hashes
 * arrive through the log, but reach neither the engine nor the journal; the member list is engine state. Confined to
 * the service thread.
 *
 * <p>A failover does not change the state, only which member replies and serves chunk datagrams. Clients find the new
 * leader themselves.
 */
final class MemberCoordinator {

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
            final MemberLimits limits,
            final ClusterSessions sessions,
            final ClusterReplies replies,
            final @Nullable ChunkFeed chunkFeed) {
        this.replies = replies;
        this.leadership =
                new LeadershipControl(ctx.memberId(), host.transfer(), host.maintenance(), engine, sessions, replies);
        this.hashes = new StateHashes(ctx, host.hashPublisher(), engine, limits, replies);
        this.credentials =
                new CredentialReports(ctx, host.authenticationMonitor(), host.hashPublisher(), engine, replies);
        final MemoryDirectory memory = new MemoryDirectory(ctx);
        engine.troublesOfHost(faults -> {
            credentials.addTo(faults);
            memory.addFault(faults);
            host.status().storage.damagedMembers.get().forEach(id -> faults.add(TroubleKind.STORAGE_DAMAGED, id));
            host.names().neededMtus.forEach((id, mtu) -> faults.add(TroubleKind.LARGE_PACKETS_LOST, id).expected = mtu);
            final int elections = host.status().recentElections();
            if (elections >= ElectionHistory.TOO_MANY) {
                final Troubles.Trouble fault = faults.add(TroubleKind.ELECTIONS_REPEATED, ctx.memberId());
                fault.found = elections;
                fault.expected = ElectionHistory.WINDOW_MINUTES;
            }
        });
        engine.memberStatusOfHost(host.statuses()::writeTo);
        this.moves = new MemberMoves(ctx, host.names(), engine, replies);
        this.chunkFeed = chunkFeed;
    }

    /**
     * Schedules this member's join announcement, which triggers a comparison of state hashes, and passes the engine's
     * member list to the name resolver. Called once the service has loaded its initial state.
     */
    void begin() {
        hashes.join();
        moves.onList();
    }

    /**
     * Sets the new leadership term for replies, and schedules a comparison of state hashes. Every member does so at the
     * same position of the replicated log.
     */
    void beginTerm(final long termId, final long logPosition) {
        replies.leadershipTermId(termId);
        hashes.beginTerm(logPosition);
    }

    /**
     * Called when this member becomes the leader. It starts to reply to clients, and may schedule a leadership transfer
     * if its node is in maintenance.
     */
    void lead() {
        replies.lead();
        leadership.lead();
    }

    /**
     * Called when this member loses leadership or the leader is unknown. Stops replying to clients and serving chunk
     * datagrams, and cancels a pending leadership transfer.
     */
    void follow() {
        replies.follow();
        leadership.follow();
        if (chunkFeed != null) {
            chunkFeed.onLeadershipLost();
        }
    }

    /**
     * Stops serving chunk datagrams when this member leaves the cluster, to stop or to transfer leadership. Aeron
     * reports no role change in that case.
     */
    void leave() {
        if (chunkFeed != null) {
            chunkFeed.stopServing();
        }
    }

    /** Returns the component that validates and applies changes to the members' hosts. */
    MemberMoves moves() {
        return moves;
    }

    /** Returns whether this class, rather than the engine, handles a message type. */
    boolean handles(final int templateId) {
        return templateId == MemberStateHashDecoder.TEMPLATE_ID
                || templateId == MemberControlDecoder.TEMPLATE_ID
                || templateId == MemberCredentialStatusDecoder.TEMPLATE_ID;
    }

    /** Passes a leadership transfer command, credential status or state hash to its handler. */
    void onMessage(final ClusterSession session, final int templateId, final DirectBuffer buffer, final int offset) {
        if (templateId == MemberControlDecoder.TEMPLATE_ID) {
            leadership.onCommand(session, buffer, offset);
        } else if (templateId == MemberCredentialStatusDecoder.TEMPLATE_ID) {
            credentials.onReport(session, buffer, offset);
        } else {
            hashes.onVote(session, buffer, offset);
        }
    }

    /**
     * Continues the incremental hashing of the state, if due, and checks whether the entry just applied calls for a
     * leadership transfer. {@code logPosition} is the entry's end in the replicated log. On the hot path.
     */
    void onApplied(final long logPosition, final DirectBuffer buffer, final int offset, final int length) {
        hashes.onPosition(logPosition);
        leadership.onApplied(buffer, offset, length);
    }

    void proposeRaise() {
        hashes.proposeRaise();
    }

    int work(final long nowNs) {
        credentials.work(nowNs);
        hashes.work();
        return leadership.work(nowNs);
    }

    /** Returns the number of reported state hashes that have been counted, including this member's own reports. */
    long votes() {
        return hashes.votes();
    }

    /**
     * Returns the number of log positions at which a majority of the members, which may include this one, reported this
     * member's state hash.
     */
    long agreements() {
        return hashes.agreements();
    }
}
