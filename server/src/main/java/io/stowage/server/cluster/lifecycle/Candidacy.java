package io.stowage.server.cluster.lifecycle;

import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps a member that has lost the leadership from winning it again for a while. Its log is the longest, so a leader with a
 * flapping link would otherwise win every election, and serve nobody.
 *
 * <p>It nominates itself within milliseconds, so {@link #abstains} runs on the consensus module's thread.
 */
public final class Candidacy {
    private static final int FIRST_BACKOFF_TIMEOUTS = 10;
    private static final int LONGEST_BACKOFF_TIMEOUTS = 320;

    /** The others notice the loss within one election timeout, and get another for their ballots. */
    private static final int GRACE_TIMEOUTS = 2;

    /** When a link returns, the replies do not all arrive at once. A voter counts as gone only after this time. */
    private static final int ABSENCE_TIMEOUTS = 3;

    /** What the other members can do without this one. */
    private enum Others {
        HAVE_LEADER,
        MAY_ELECT,
        CANNOT_ELECT
    }

    private final long timeoutNs;
    private volatile Others others = Others.CANNOT_ELECT;
    private OptionalLong votersMissingSinceNs = OptionalLong.empty();
    private boolean wasLeader;
    private long lostAtNs;
    private long backoffNs;
    private long leaderSeenAtNs;

    public Candidacy(final long electionTimeoutNs) {
        timeoutNs = electionTimeoutNs;
    }

    /**
     * Returns whether the member leaves the election to the others. Call it in each duty cycle; it does not allocate.
     *
     * @param isLeader whether it leads, or has won a ballot.
     */
    public boolean abstains(final boolean isLeader, final boolean isElecting, final long nowNs) {
        if (wasLeader && !isLeader) {
            onLeadershipLost(nowNs);
        }
        wasLeader = isLeader;
        if (!isElecting || isLeader || others == Others.HAVE_LEADER) {
            leaderSeenAtNs = nowNs;
        }
        // One duty cycle can depose a leader and nominate it again, so a leader abstains in advance.
        return (isLeader || isBackingOff(nowNs)) && !isNeeded(nowNs);
    }

    /** Call after the consensus module has closed. A hand-over is no sign of an unstable member. */
    public void onLeft() {
        wasLeader = false;
    }

    boolean canOthersElect() {
        return others != Others.CANNOT_ELECT;
    }

    void review(final JoinRules rules, final long nowNs) {
        // A member that is cut off has no current replies, which says nothing about the others.
        if (!rules.reachesMajority() || canElect(rules.peers(), rules)) {
            votersMissingSinceNs = OptionalLong.empty();
        } else if (votersMissingSinceNs.isEmpty()) {
            votersMissingSinceNs = OptionalLong.of(nowNs);
        }
        final boolean areVotersGone = nowNs - votersMissingSinceNs.orElse(nowNs) > ABSENCE_TIMEOUTS * timeoutNs;

        if (areVotersGone || !canElect(rules.lastKnown(), rules)) {
            others = Others.CANNOT_ELECT;
        } else if (!rules.own().hasLeader() && rules.confirmedLeader().isPresent()) {
            others = Others.HAVE_LEADER;
        } else {
            others = Others.MAY_ELECT;
        }
    }

    private static boolean canElect(final List<PeerState> peers, final JoinRules rules) {
        int voters = 0;
        for (final PeerState peer : peers) {
            // Members that may have lost entries must not elect one another, if this member can prevent that.
            final boolean isSound = rules.own().isOfSameCluster(peer) && peer.condition() == Condition.INTACT;
            if (isSound && peer.isVoting() && !isLostLeader(peer, rules)) {
                voters++;
            }
        }
        return voters >= rules.majority();
    }

    /** Returns whether this member and another have both lost this leader, whose last reply outlives it. */
    private static boolean isLostLeader(final PeerState peer, final JoinRules rules) {
        return peer.activity() == Activity.LEADING
                && peer.term() <= rules.own().term()
                && !rules.own().hasLeader()
                && rules.peers().stream().anyMatch(other -> other.activity() == Activity.ELECTING);
    }

    private void onLeadershipLost(final long nowNs) {
        final long longestNs = LONGEST_BACKOFF_TIMEOUTS * timeoutNs;
        final boolean isRepeated = backoffNs != 0 && nowNs - lostAtNs < 2 * longestNs;
        backoffNs = isRepeated ? Math.min(2 * backoffNs, longestNs) : FIRST_BACKOFF_TIMEOUTS * timeoutNs;
        lostAtNs = nowNs;
    }

    private boolean isBackingOff(final long nowNs) {
        return backoffNs != 0 && nowNs - lostAtNs < backoffNs;
    }

    /** The backoff must never cost the majority. The others may also be unable to reach each other, which no reply shows. */
    private boolean isNeeded(final long nowNs) {
        return !canOthersElect() || nowNs - leaderSeenAtNs > GRACE_TIMEOUTS * timeoutNs;
    }
}
