package io.stowage.server.aeron;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;

/** The log positions that a consensus module has stored for the members, and from which it computes what is committed. */
final class ReportedPositions {
    private final ClusterMember[] members;

    ReportedPositions(final ClusterMember... members) {
        this.members = members;
    }

    /** Returns a live view of the members' log positions in the module. */
    static ReportedPositions of(final ConsensusModule module) {
        return new ReportedPositions((ClusterMember[]) AeronFields.get(module, "conductor", "activeMembers"));
    }

    /**
     * Lowers to {@code termStart} any higher log position that a follower reported in a term other than {@code term},
     * so that it cannot commit entries of that term. Call only on the consensus module's thread.
     */
    void limit(final int leader, final long term, final long termStart) {
        for (final ClusterMember member : members) {
            if (member.id() != leader && member.leadershipTermId() != term && member.logPosition() > termStart) {
                member.logPosition(termStart);
            }
        }
    }

    boolean haveElected(final long candidateTerm) {
        return ClusterMember.isQuorumLeader(members, candidateTerm);
    }
}
