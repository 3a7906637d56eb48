package io.stowage.server.cluster.start;

import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.members.PeerWatch;
import io.stowage.server.cluster.service.MemberProgress;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.tls.ListenerHost;

/** Provides a member's view of the leadership to its TLS listener. */
record MemberLeadership(MemberAssembly member, PeerWatch peers) implements ListenerHost.Leadership {
    @Override
    public boolean isLeading() {
        return member.isLeader();
    }

    @Override
    public boolean hasLedSince(final long timeNs) {
        return isLeading() && timeNs - member.memberProgress().roleSinceNs() >= 0;
    }

    @Override
    public int ownMember() {
        return member.context().memberId();
    }

    @Override
    public int leaderMember() {
        if (isLeading()) {
            return member.context().memberId();
        }
        final long liveTerm = peers.liveLeaderTerm();
        final long logged = member.memberProgress().leaderTermId();
        // Until the service has read the start of a new term, the log names the previous leader.
        return liveTerm == PeerWatch.NO_TERM || (logged >= 0 && logged < liveTerm)
                ? MemberProgress.NO_LEADER
                : member.leaderMember();
    }

    @Override
    public boolean lacksMajority() {
        return peers.lacksMajority();
    }

    @Override
    public boolean isStarting() {
        return member.isStarting();
    }

    /**
     * Returns the TLS {@code host:port} of the member with ID {@code other}, or an empty string for this or an unknown
     * member. Members do not exchange their TLS ports, so all are assumed to be as far from their base port as this
     * member's, {@code ownPort}.
     */
    @Override
    public String tlsEndpointOf(final int other, final int ownPort) {
        final ClusterMemberContext ctx = member.context();
        if (other == ctx.memberId() || !ctx.members().ids().contains(other)) {
            return "";
        }
        return ctx.members().member(other).host() + ':' + tlsPortOf(ctx, other, ownPort);
    }

    static int tlsPortOf(final ClusterMemberContext ctx, final int other, final int ownPort) {
        final MemberEndpoints members = ctx.members();
        return members.member(other).port()
                + ownPort
                - members.member(ctx.memberId()).port();
    }
}
