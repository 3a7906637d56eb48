package io.stowage.console;

import io.stowage.client.MemberAnswer;
import io.stowage.common.connect.ServerConnection;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.MemberCensus;
import io.stowage.server.health.Silence;
import io.stowage.server.session.Secrets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Who of a member's cluster runs, asked as {@code health} does. That takes a media driver, and seconds where one is silent, so it is done seldom. */
final class Members {
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterMemberContext self;
    private @Nullable List<MemberAnswer> answers;
    private @Nullable Diagnosis withoutLeader;
    private String askedWhy = "";
    private long askedNs;

    Members(final ClusterMemberContext self) {
        this.self = self;
    }

    /** As in {@code member 1}. */
    String name() {
        return "member " + self.memberId();
    }

    /** While there is a leader. */
    List<MemberAnswer> answers() {
        if (answers == null || isDue()) {
            withoutLeader = null;
            try (ServerConnection connection = connect()) {
                answers = connection.census(hosts()).answers();
            }
            askedNs = System.nanoTime();
        }
        return answers;
    }

    Diagnosis withoutLeader(final String why) {
        if (withoutLeader == null || !why.equals(askedWhy) || isDue()) {
            answers = null;
            try (ServerConnection connection = connect()) {
                final MemberCensus census = connection.census(hosts());
                withoutLeader = Silence.ofAll(census.answers(), census.running(), "", why);
            }
            askedWhy = why;
            askedNs = System.nanoTime();
        }
        return withoutLeader;
    }

    private boolean isDue() {
        return System.nanoTime() - askedNs >= KEPT_NS;
    }

    private ServerConnection connect() {
        return ServerConnection.toMembers(self.members(), KEPT_NS, Secrets.NONE);
    }

    private Map<Integer, String> hosts() {
        return MemberListFile.read(self.directory()).hosts();
    }
}
