package io.stowage.server.cluster.leadership;

import io.aeron.cluster.ElectionState;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Notices a member that gets nowhere in an election. Aeron Cluster has no time limit where it waits for the service, as for a snapshot
 * that a member meets while it catches up.
 *
 * <p>A member begins again if it follows a known leader, or has won a ballot and waits for its followers to copy the log: Aeron never
 * leaves that step if they elect another leader meanwhile. The member keeps its log and its vote, as in any restart.
 * Each time it gets twice as long, so a step that is merely slow ends one day. Belongs to one thread.
 */
final class JoinWatch {
    enum Verdict {
        WAIT,
        /** Say where the member stands. */
        REPORT,
        BEGIN_AGAIN
    }

    /** In election timeouts. */
    private static final int REPORT_AFTER = 10;

    private static final int BEGIN_AGAIN_AFTER = 30;

    /** Not the copying of earlier terms: no position shows its progress, and it has time limits of its own. */
    private static final Set<ElectionState> FOLLOWING =
            EnumSet.range(ElectionState.FOLLOWER_REPLAY, ElectionState.FOLLOWER_READY);

    /** Of a longer pause between two looks the whole process stood still. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final long timeoutNs;
    private long lastLookNs;
    private long lastProgress;
    private long stoodNs;
    private long stoodFollowingNs;
    private long reportNs;
    private long patienceNs;

    JoinWatch(final long electionTimeoutNs, final long nowNs) {
        timeoutNs = electionTimeoutNs;
        lastLookNs = nowNs;
        patienceNs = BEGIN_AGAIN_AFTER * timeoutNs;
        forget();
    }

    /** @param progress a figure that changes while the member gets on. */
    Verdict look(final ElectionState step, final long progress, final long nowNs) {
        final long passedNs = Math.min(nowNs - lastLookNs, LONGEST_PAUSE_NS);
        lastLookNs = nowNs;
        if (step == ElectionState.CLOSED) {
            patienceNs = BEGIN_AGAIN_AFTER * timeoutNs;
        }
        if (step == ElectionState.CLOSED || progress != lastProgress) {
            lastProgress = progress;
            forget();
            return Verdict.WAIT;
        }
        stoodNs += passedNs;
        stoodFollowingNs += (FOLLOWING.contains(step) || step == ElectionState.LEADER_LOG_REPLICATION) ? passedNs : 0;
        if (stoodFollowingNs >= patienceNs) {
            patienceNs *= 2;
            stoodFollowingNs = 0;
            return Verdict.BEGIN_AGAIN;
        }
        if (stoodNs >= reportNs) {
            reportNs *= 2;
            return Verdict.REPORT;
        }
        return Verdict.WAIT;
    }

    /** For how long it has got nowhere. */
    long stoodSeconds() {
        return TimeUnit.NANOSECONDS.toSeconds(stoodNs);
    }

    private void forget() {
        stoodNs = 0;
        stoodFollowingNs = 0;
        reportNs = REPORT_AFTER * timeoutNs;
    }
}
