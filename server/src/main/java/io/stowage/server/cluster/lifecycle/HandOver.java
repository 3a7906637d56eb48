package io.stowage.server.cluster.lifecycle;

import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.leadership.LeadershipTransfer.Stage;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader leaves so that another member is elected: on request, or because it is unfit. Aeron Cluster offers
 * no direct transfer. The leader therefore leaves only if enough followers remain to elect one of themselves.
 */
final class HandOver {
    private static final Logger LOGGER = LoggerFactory.getLogger(HandOver.class);

    /** The time for the service to reply to the requester, after which the count of followers is too old. */
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** Leaving closes the requester's session, so the reply gets this time to be sent. */
    private static final long REPLY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final MemberSettings settings;
    private final MemberActions actions;
    private final LeadershipTransfer transfer;
    private final LeaderFitness fitness;
    private @Nullable CompletableFuture<Set<Integer>> followers;
    private long countedFromNs;
    private long grantedAtNs;

    HandOver(final MemberSettings settings, final MemberActions actions, final LeadershipTransfer transfer) {
        this.settings = settings;
        this.actions = actions;
        this.transfer = transfer;
        fitness = new LeaderFitness(settings.id(), settings.majority());
    }

    /** Returns why the member should leave now. Call it in every step of a voting member. */
    Optional<String> poll(final MemberObservation seen, final JoinRules rules, final long nowNs) {
        final boolean isLeading = seen.consensus().isLeading();
        final LeaderFitness.Fault fault = fitness.check(isLeading, seen.statuses(), nowNs, seen.epochMs());
        final boolean isUnfit =
                fault != null || (isLeading && !seen.stalledStage().isEmpty());
        // A leader that serves nobody cannot supply the state for a repair either, so its staying would not help.
        final boolean isServing =
                fault != LeaderFitness.Fault.DISK_HUNG && seen.stalledStage().isEmpty();
        final int leaving = isServing ? leavingForRepair(rules) : 0;
        final Stage stage = transfer.stage();
        if (stage == Stage.LEAVING) {
            if (nowNs - grantedAtNs >= REPLY_NS) {
                return Optional.of("a transfer of the leadership was requested");
            }
        } else if (stage == Stage.GRANTED) {
            if (nowNs - grantedAtNs > ANSWER_TIMEOUT_NS) {
                transfer.expire();
            }
        } else if (stage == Stage.REQUESTED) {
            countSuccessors(leaving, rules, nowNs).ifPresent(successors -> grantOrRefuse(successors, nowNs));
        } else if (!isUnfit) {
            followers = null;
        } else if (canElect(countSuccessors(leaving, rules, nowNs).orElse(0))) {
            return Optional.of(resign(fault, seen, nowNs));
        }
        return Optional.empty();
    }

    /** Returns how many followers would remain, or nothing while they are being counted. */
    private OptionalInt countSuccessors(final int leaving, final JoinRules rules, final long nowNs) {
        if (followers == null) {
            followers = actions.findFollowers(settings.majority() + leaving);
            countedFromNs = nowNs;
        }
        if (!followers.isDone()) {
            return OptionalInt.empty();
        }
        final Set<Integer> reachable = followers.getNow(Set.of());
        final int notVoting = (int) rules.lastKnown().stream()
                .filter(peer -> reachable.contains(peer.member()) && hasStoppedVoting(peer, rules))
                .count();
        final long ageNs = nowNs - countedFromNs;
        if (notVoting > 0 && ageNs < settings.queryTimeoutNs()) {
            // A follower that reports no vote is leaving, or has just joined. Its next reply will show which.
            return OptionalInt.empty();
        }
        followers = null;
        // After a stalled worker or a paused process, the followers may have gone since they were counted.
        final boolean isOutdated = ageNs > 2 * settings.queryTimeoutNs();
        return OptionalInt.of(isOutdated ? 0 : Math.max(0, reachable.size() - notVoting - leaving));
    }

    /**
     * A member that has begun to leave is reachable until its consensus module has closed. A damaged one that has become
     * silent has probably left for its repair since it was counted.
     */
    private static boolean hasStoppedVoting(final PeerState lastReply, final JoinRules rules) {
        return !lastReply.isVoting()
                || (lastReply.readableFrom() != 0 && !rules.peers().contains(lastReply));
    }

    /** A follower with damaged data restarts soon, and relies on this leader's staying. */
    private static int leavingForRepair(final JoinRules rules) {
        return (int) rules.peers().stream()
                .filter(peer -> peer.hasLeader() && peer.readableFrom() != 0 && rules.canSupplyStateTo(peer))
                .count();
    }

    private boolean canElect(final int successors) {
        return successors >= settings.majority();
    }

    private void grantOrRefuse(final int successors, final long nowNs) {
        if (canElect(successors)) {
            grantedAtNs = nowNs;
            transfer.grant();
        } else {
            LOGGER.warn(
                    "member {} remains the leader: electing another takes {} other members, and {} are reachable",
                    settings.id(),
                    settings.majority(),
                    successors);
            transfer.refuse(settings.majority(), successors);
        }
    }

    private String resign(final LeaderFitness.@Nullable Fault fault, final MemberObservation seen, final long nowNs) {
        final String reason = fault == null ? "its clients wait for " + seen.stalledStage() : fault.text();
        LOGGER.warn("member {} hands over the leadership: {}", settings.id(), reason);
        if (fault != null) {
            fitness.onTransfer(fault, nowNs);
        }
        transfer.resign();
        return reason;
    }

    /** Returns whether the others have elected a leader since this member left. Older replies still show its own term. */
    boolean hasSuccessor(final JoinRules rules) {
        return rules.cluster()
                .anyMatch(peer -> peer.hasLeader() && peer.term() > rules.own().term());
    }

    /** Returns how long the others get for their election: the time to notice, and a few ballots. */
    long successorTimeoutNs() {
        return 2 * settings.queryTimeoutNs() + 4 * settings.longestCandidateTimeoutNs();
    }

    /** Returns whether no hand-over is requested or being considered. */
    boolean isIdle() {
        return transfer.stage() == Stage.NONE && followers == null && !fitness.isConfirming();
    }

    boolean isDiskHung(final MemberObservation seen) {
        return fitness.isDiskHung(seen.statuses());
    }

    /** Allows the next transfer. */
    void onJoined() {
        followers = null;
        transfer.end();
    }
}
