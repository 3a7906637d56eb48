package io.stowage.console;

import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.common.connect.ServerConnection;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.health.UnresponsiveFindings;
import io.stowage.server.session.Secrets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Determines which members of this cluster are running, as {@code stowage health} does. The result is cached, because
 * the check needs a media driver and takes seconds if a member is unresponsive.
 */
final class Members {
    private static final long CACHE_TTL_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterMemberContext self;
    private @Nullable List<MemberAnswer> answers;
    private @Nullable Diagnosis withoutLeader;
    private String cachedReason = "";
    private long queriedNs;

    Members(final ClusterMemberContext self) {
        this.self = self;
    }

    /** Returns this member's display name, such as {@code member 1}. */
    String name() {
        return "member " + self.memberId();
    }

    /**
     * Asks each cluster member for its leader and term, and caches the responses for ten seconds. Used while the
     * cluster has a leader.
     */
    List<MemberAnswer> answers() {
        if (answers == null || isDue()) {
            withoutLeader = null;
            try (ServerConnection connection = connect()) {
                answers = connection.census(hosts()).answers();
            }
            queriedNs = System.nanoTime();
        }
        return answers;
    }

    Diagnosis withoutLeader(final String why) {
        if (withoutLeader == null || !why.equals(cachedReason) || isDue()) {
            answers = null;
            try (ServerConnection connection = connect()) {
                final MemberCensus census = connection.census(hosts());
                withoutLeader = UnresponsiveFindings.ofAll(census.answers(), census.running(), "", why);
            }
            cachedReason = why;
            queriedNs = System.nanoTime();
        }
        return withoutLeader;
    }

    private boolean isDue() {
        return System.nanoTime() - queriedNs >= CACHE_TTL_NS;
    }

    private ServerConnection connect() {
        return ServerConnection.toMembers(self.members(), CACHE_TTL_NS, Secrets.NONE);
    }

    private Map<Integer, String> hosts() {
        return MemberListFile.read(self.directory()).hosts();
    }
}
