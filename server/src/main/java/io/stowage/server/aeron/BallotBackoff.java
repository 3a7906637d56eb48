package io.stowage.server.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.ElectionContext;
import java.util.function.LongConsumer;

/**
 * Doubles the candidate timeout after each ballot that ends without a leader, and resets it when the election ends.
 *
 * <p>Aeron's candidate waits the whole timeout for a dead member's vote, so a short one speeds up failover. But a ballot takes a round
 * trip and two forced writes: with a fixed timeout below that, no leader would ever be elected. Runs on the consensus module's thread.
 */
public final class BallotBackoff {
    private final long firstNs;
    private final long longestNs;
    private long timeoutNs;
    private ElectionState last = ElectionState.INIT;

    private BallotBackoff(final long firstNs, final long longestNs) {
        this.firstNs = firstNs;
        this.longestNs = longestNs;
        timeoutNs = firstNs;
    }

    /**
     * Returns a callback for each duty cycle of a consensus module. It updates the timeout in the module's context,
     * from which the election reads it each time.
     */
    public static LongConsumer of(final ConsensusModule.Context module, final ElectionContext elections) {
        final BallotBackoff backoff =
                new BallotBackoff(elections.candidateTimeoutNs(), elections.longestCandidateTimeoutNs());
        return time -> module.electionTimeoutNs(backoff.timeoutNs(ElectionState.get(module.electionStateCounter())));
    }

    /**
     * Returns the candidate timeout for the election state {@code step}. The timeout doubles, up to a limit, after a
     * failed ballot, and is reset when the election ends. A member that has voted for another gets twice the value.
     */
    private long timeoutNs(final ElectionState step) {
        if (step == ElectionState.CLOSED) {
            timeoutNs = firstNs;
        } else if (hasBallotFailed(step)) {
            timeoutNs = Math.min(2 * timeoutNs, longestNs);
        }
        last = step;
        // A candidate announces its term only after its own timeout. Voters that gave up then could nominate each
        // other.
        return step == ElectionState.FOLLOWER_BALLOT ? 2 * timeoutNs : timeoutNs;
    }

    /**
     * Returns whether a ballot has just failed, for a candidate or a voter. Voters back off too, or they would give up
     * on a slow candidate and run against it.
     */
    private boolean hasBallotFailed(final ElectionState step) {
        return step == ElectionState.CANVASS
                ? last == ElectionState.CANDIDATE_BALLOT || last == ElectionState.FOLLOWER_BALLOT
                : step == ElectionState.FOLLOWER_BALLOT && last == ElectionState.CANDIDATE_BALLOT;
    }
}
