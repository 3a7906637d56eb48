package io.stowage.server.cluster.log;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ClusterMembership;
import io.stowage.server.cluster.members.MembersQuery;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Supplies the oldest log position that a live follower still needs. Only the leader knows the followers' positions,
 * and members that are down are not considered. Thread-safe.
 */
record SlowestFollowerPosition(File clusterDirectory, BooleanSupplier isLeader) implements LongSupplier {
    private static final long QUERY_TIMEOUT_MS = 2_000;
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Returns the lowest log position of the followers that reported in the last ten seconds. Returns
     * {@link LogPurge#UNBOUNDED} if there is none, the query fails, or this member is not the leader.
     */
    @Override
    public long getAsLong() {
        final ClusterMembership membership =
                isLeader.getAsBoolean() ? MembersQuery.query(clusterDirectory, QUERY_TIMEOUT_MS) : null;
        long least = LogPurge.UNBOUNDED;
        if (membership != null) {
            for (final ClusterMember member : membership.activeMembers) {
                final long silenceNs = membership.currentTimeNs - member.timeOfLastAppendPositionNs();
                if (member.id() != membership.leaderMemberId && silenceNs < LIVENESS_TIMEOUT_NS) {
                    least = Math.min(least, Math.max(0, member.logPosition()));
                }
            }
        }
        return least;
    }
}
