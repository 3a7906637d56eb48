package io.stowage.server.cluster.join;

import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;

/**
 * What a member reports about its log and its part in elections.
 *
 * @param term the last leadership term in its log.
 * @param logEnd where its log ended when it was recovered or copied at startup; it does not advance. A leader
 *     reports the position of its newest snapshot instead.
 * @param votedTerm the highest term in which it may have voted.
 * @param readableFrom 0 unless its archive is damaged; see {@link io.stowage.server.snapshot.StorageStatus}.
 * @param lastBackupMs the time of the last verified backup that it knows of, or 0.
 */
public record PeerState(
        int member,
        ClusterIdentity identity,
        Condition condition,
        Activity activity,
        long term,
        long logEnd,
        long votedTerm,
        long readableFrom,
        long lastBackupMs) {
    /** A member's current role in consensus. Members exchange the ordinals, so the order is fixed. */
    public enum Activity {
        /** The member may not vote yet. */
        WAITING,
        /** The member may vote, but is loading its snapshot or leaving. */
        STARTING,
        ELECTING,
        FOLLOWING,
        LEADING
    }

    /**
     * Returns whether the member's log shows that the cluster has run before: it contains a leadership term, or is
     * unusable.
     */
    public boolean hasHistory() {
        return term != LogState.NO_TERM || condition == Condition.UNUSABLE;
    }

    boolean hasUsableLog() {
        return condition == Condition.INTACT || condition == Condition.INCOMPLETE;
    }

    public boolean isVoting() {
        return activity == Activity.ELECTING || hasLeader();
    }

    public boolean hasLeader() {
        return activity == Activity.FOLLOWING || activity == Activity.LEADING;
    }

    boolean hasBetterLogThan(final PeerState other) {
        return term != other.term ? term > other.term : logEnd > other.logEnd;
    }

    /**
     * Returns whether both members belong to the same cluster. If either has no log, only the configured UUIDs can be
     * compared.
     */
    public boolean isOfSameCluster(final PeerState other) {
        return (condition == Condition.EMPTY || other.condition == Condition.EMPTY)
                ? identity.cluster().equals(other.identity.cluster())
                : identity.matches(other.identity);
    }
}
