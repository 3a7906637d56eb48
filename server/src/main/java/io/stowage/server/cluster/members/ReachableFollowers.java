package io.stowage.server.cluster.members;

import io.aeron.cluster.ClusterMembership;
import java.io.File;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the followers that the leader can reach, by querying the local consensus module over its control channel. Too
 * slow for hot paths.
 */
public final class ReachableFollowers {
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final File clusterDirectory;
    private final long timeoutMs;
    private long sinceNs = UNKNOWN;

    /**
     * Creates the query for a local member.
     *
     * @param timeoutNs how long to wait for the consensus module's reply.
     */
    public ReachableFollowers(final File clusterDirectory, final long timeoutNs) {
        this.clusterDirectory = clusterDirectory;
        this.timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
    }

    /** Restarts the observation period, so that a member that has just left is not counted. */
    public void reset() {
        sinceNs = UNKNOWN;
    }

    /**
     * Returns the followers that have reported their log position during the observation period, which begins with the
     * first call after a reset. Returns none if this member is not the leader or its consensus module does not reply.
     */
    public Set<Integer> ids() {
        final ClusterMembership membership = queryIfLeader();
        if (membership == null) {
            return Set.of();
        }
        if (sinceNs == UNKNOWN) {
            sinceNs = membership.currentTimeNs;
        }
        return membership.activeMembers.stream()
                .filter(member -> member.id() != membership.memberId)
                .filter(member -> member.timeOfLastAppendPositionNs() > sinceNs)
                .map(member -> member.id())
                .collect(Collectors.toSet());
    }

    private @Nullable ClusterMembership queryIfLeader() {
        final ClusterMembership membership = MembersQuery.query(clusterDirectory, timeoutMs);
        return membership != null && membership.memberId == membership.leaderMemberId ? membership : null;
    }
}
