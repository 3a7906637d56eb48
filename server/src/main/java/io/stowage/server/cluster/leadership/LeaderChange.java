package io.stowage.server.cluster.leadership;

import io.stowage.engine.Engine;
import io.stowage.server.cluster.agreement.StateHashes;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.session.ClusterReplies;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a member does when the leader changes. The state is not touched: it comes from the log, which all members have. What changes is who
 * answers, and who speaks with chunks. Clients find the new leader by themselves. Belongs to the service's thread.
 */
public final class LeaderChange {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderChange.class);

    private final int memberId;
    private final Engine engine;
    private final ClusterReplies replies;
    private final StateHashes hashes;
    private final LeadershipControl leadership;
    private final MaintenanceWatch maintenance;
    private final @Nullable ChunkFeed chunkFeed;

    /**
     * The parts of a member for which it matters who leads.
     *
     * @param hashes      of the members' states, which are compared where a term begins.
     * @param maintenance of the node on which this member stands.
     * @param chunkFeed   by which the leader speaks with chunks in datagrams; null where there is none.
     */
    public LeaderChange(
            final int memberId,
            final Engine engine,
            final ClusterReplies replies,
            final StateHashes hashes,
            final LeadershipControl leadership,
            final MaintenanceWatch maintenance,
            final @Nullable ChunkFeed chunkFeed) {
        this.memberId = memberId;
        this.engine = engine;
        this.replies = replies;
        this.hashes = hashes;
        this.leadership = leadership;
        this.maintenance = maintenance;
        this.chunkFeed = chunkFeed;
    }

    /**
     * A member was elected, this one or another; every member reads it in the log.
     *
     * @param logPosition from which it leads, in the replicated log.
     */
    public void beginTerm(final int leader, final long termId, final long logPosition) {
        LOGGER.info(
                "member {}: member {} leads, in term {} from position {} of the replicated log on",
                memberId,
                leader,
                termId,
                logPosition);
        replies.leadershipTermId(termId);
        hashes.beginTerm(logPosition);
    }

    /** This member begins to lead: it answers, unless its node is in maintenance. */
    public void lead() {
        replies.lead();
        if (maintenance.wantsToYield(engine)) {
            leadership.yieldLeadership("it was elected while its node is in maintenance");
        }
    }

    /** This member leads no longer, or the leader is not known: it answers nobody. */
    public void follow() {
        replies.follow();
        leadership.follow();
        if (chunkFeed != null) {
            chunkFeed.follow();
        }
    }
}
