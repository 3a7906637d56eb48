package io.stowage.server.cluster.join;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.snapshot.StorageStatus;

/** This member's {@link PeerState}: what recovery found on disk, and what the consensus module has done since. Thread-safe. */
final class OwnState {
    /** The level and limits with which this member would start a new cluster. */
    final InitialRules offer;

    private final int member;
    private final StorageStatus storage;
    private volatile ClusterIdentity identity;
    private volatile long tag;
    private volatile LogState log;
    private volatile Activity activity = Activity.WAITING;
    private volatile boolean isLeaving;
    private volatile long term;
    private volatile long votedTerm;

    OwnState(
            final int member,
            final ClusterIdentity identity,
            final LogState log,
            final long votedTerm,
            final InitialRules offer,
            final StorageStatus storage) {
        this.offer = offer;
        this.storage = storage;
        this.member = member;
        this.identity = identity;
        this.tag = identity.tag();
        this.log = log;
        this.term = log.lastTerm();
        this.votedTerm = votedTerm;
    }

    PeerState get() {
        // The activity is written last and read first, so the term is never older than it.
        final Activity current = isLeaving ? Activity.STARTING : activity;
        final LogState found = log;
        final long voted = Math.max(term, votedTerm);
        final long readable = storage.readableFrom.get();
        final long backup = storage.lastBackupMs.get();
        final long end = current == Activity.LEADING ? storage.snapshotPosition.get() : found.end();
        return new PeerState(member, identity, found.condition(), current, term, end, voted, readable, backup);
    }

    long tag() {
        return tag;
    }

    void identity(final ClusterIdentity value) {
        identity = value;
        tag = value.tag();
    }

    LogState log() {
        return log;
    }

    void log(final LogState value) {
        term = value.lastTerm();
        log = value;
    }

    void markIntact() {
        final LogState found = log;
        log = new LogState(Condition.INTACT, found.lastTerm(), found.end(), "");
    }

    /**
     * Makes this member report itself to the others as starting: it may vote, but its consensus module is not running.
     */
    void markStarting() {
        activity = Activity.STARTING;
        isLeaving = false;
    }

    /** Reports the same while the module still runs, and so still sets the activity. */
    void markLeaving() {
        isLeaving = true;
    }

    /**
     * Copies this member's election role and Raft terms from the consensus module, in each of its duty cycles. Returns
     * whether an election has begun or ended. Does not allocate.
     */
    boolean observe(final ConsensusModule.Context module) {
        final long step = module.electionStateCounter().getPlain();
        final boolean isElecting = step != ElectionState.CLOSED.code();
        if (!isElecting && (activity == Activity.FOLLOWING || activity == Activity.LEADING)) {
            return false;
        }
        final Activity before = activity;
        votedTerm = module.nodeStateFile().candidateTerm().candidateTermId();
        if (isElecting) {
            // From this step on, the member may record entries.
            if (term == LogState.NO_TERM && step >= ElectionState.LEADER_READY.code()) {
                term = 0;
            }
            activity = Activity.ELECTING;
        } else {
            term = module.leadershipTermIdCounter().getPlain();
            activity = module.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code()
                    ? Activity.LEADING
                    : Activity.FOLLOWING;
        }
        return activity != before;
    }
}
