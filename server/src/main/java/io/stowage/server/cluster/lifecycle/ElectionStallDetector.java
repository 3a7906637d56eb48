package io.stowage.server.cluster.lifecycle;

import io.aeron.cluster.ElectionState;
import io.stowage.codecs.wire.MemberStatus;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a member that makes no progress in an election. Aeron Cluster has no timeout while it waits for the service,
 * for example at a snapshot during catch-up.
 *
 * <p>The member should rejoin if it is stuck following a known leader, or has won a ballot and waits for its followers
 * to copy or join the log: Aeron waits forever if they cannot, or elect another leader. The member keeps its log and
 * vote, as in any restart. The timeout doubles each time, so that a step that is merely slow eventually completes. Not
 * thread-safe.
 */
final class ElectionStallDetector {
    private static final Logger LOGGER = LoggerFactory.getLogger(ElectionStallDetector.class);

    enum Verdict {
        WAIT,
        /** Log the wait without a warning, because the members may still be starting. */
        STARTING,
        /** Log a warning with the member's election state. */
        REPORT,
        REJOIN
    }

    /** The time without progress before the first warning, in election timeouts. */
    private static final int REPORT_AFTER = 10;

    private static final int REJOIN_AFTER = 30;

    /** With a long election timeout, the first rejoin comes after this time, but not before five timeouts. */
    private static final long REJOIN_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The follower states in which a stall leads to a rejoin. Replication of earlier terms is excluded: no position
     * shows its progress, and it has its own timeouts.
     */
    private static final Set<ElectionState> FOLLOWING =
            EnumSet.range(ElectionState.FOLLOWER_REPLAY, ElectionState.FOLLOWER_READY);

    /** The most time counted between two checks. A longer gap means that the whole process was paused. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final long timeoutNs;
    private final long firstRejoinNs;
    /** The stall that is normal in the first election; 0 after it. */
    private long startupAllowanceNs;

    private long lastCheckNs;
    private long lastProgress;
    private long stalledNs;
    private long stalledFollowingNs;
    private long awaitingJoinNs;
    private long reportNs;
    private long rejoinTimeoutNs;

    ElectionStallDetector(final long electionTimeoutNs, final long startupTimeoutNs, final long nowNs) {
        startupAllowanceNs = startupTimeoutNs + REPORT_AFTER * electionTimeoutNs;
        timeoutNs = electionTimeoutNs;
        lastCheckNs = nowNs;
        firstRejoinNs = Math.clamp(REJOIN_NS, 5 * timeoutNs, REJOIN_AFTER * timeoutNs);
        rejoinTimeoutNs = firstRejoinNs;
        reset();
    }

    /** Logs a stall, and returns whether the member should leave the cluster and rejoin. */
    boolean isStuck(final int member, final MemberObservation observation, final long nowNs) {
        final MemberObservation.Consensus seen = observation.consensus();
        final Verdict verdict = check(seen.step(), progress(observation), nowNs);
        if (verdict == Verdict.STARTING) {
            LOGGER.info("member {} is still starting, at step {} of the election", member, seen.step());
        } else if (verdict != Verdict.WAIT) {
            LOGGER.warn(
                    "member {} has made no progress for {} s, at step {} of the election; it has read the log up"
                            + " to position {}, and applied it up to {}: {}",
                    member,
                    stalledSeconds(),
                    seen.step(),
                    seen.commitPosition(),
                    seen.appliedPosition(),
                    verdict == Verdict.REJOIN
                            ? "it will leave the cluster and rejoin"
                            : "check that a majority of the members is running and can reach it, and see 'stowage errors'");
        }
        return verdict == Verdict.REJOIN;
    }

    /** Returns whether a member has won the ballot, and waits for a majority to follow it. */
    static boolean awaitsFollowers(final ElectionState step) {
        return step == ElectionState.LEADER_LOG_REPLICATION || step == ElectionState.LEADER_READY;
    }

    /** A winner is not stuck while its followers replay their logs. */
    private static long progress(final MemberObservation seen) {
        final long own = seen.consensus().commitPosition() + seen.consensus().appliedPosition();
        return seen.consensus().step() == ElectionState.LEADER_READY
                ? own
                        + seen.statuses().stream()
                                .mapToLong(MemberStatus::logPosition)
                                .sum()
                : own;
    }

    /**
     * Measures how long an election has made no progress, and returns whether to wait, log a warning, or leave and
     * rejoin the cluster.
     *
     * @param progress any number that changes while the member makes progress.
     */
    Verdict check(final ElectionState step, final long progress, final long nowNs) {
        final long passedNs = Math.min(nowNs - lastCheckNs, LONGEST_PAUSE_NS);
        lastCheckNs = nowNs;
        if (step == ElectionState.CLOSED) {
            startupAllowanceNs = 0;
            rejoinTimeoutNs = firstRejoinNs;
        }
        if (step == ElectionState.CLOSED || progress != lastProgress) {
            lastProgress = progress;
            reset();
            return Verdict.WAIT;
        }
        stalledNs += passedNs;
        if (step == ElectionState.LEADER_READY) {
            awaitingJoinNs += passedNs;
        } else if (step == ElectionState.LEADER_LOG_REPLICATION || FOLLOWING.contains(step)) {
            stalledFollowingNs += passedNs;
        }
        // A winner gives up before its followers rejoin, because their replay would look like progress.
        if (stalledFollowingNs >= rejoinTimeoutNs || awaitingJoinNs >= rejoinTimeoutNs / 2) {
            rejoinTimeoutNs *= 2;
            stalledFollowingNs = 0;
            awaitingJoinNs = 0;
            return Verdict.REJOIN;
        }
        if (stalledNs >= reportNs) {
            if (stalledNs < startupAllowanceNs) {
                reportNs = startupAllowanceNs;
                return Verdict.STARTING;
            }
            reportNs *= 2;
            return Verdict.REPORT;
        }
        return Verdict.WAIT;
    }

    /**
     * Returns how long the current election had made no progress at the last check, not counting long process pauses.
     */
    long stalledSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(stalledNs);
    }

    private void reset() {
        stalledNs = 0;
        stalledFollowingNs = 0;
        awaitingJoinNs = 0;
        reportNs = REPORT_AFTER * timeoutNs;
    }
}
