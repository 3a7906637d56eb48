package io.stowage.server.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Doubles a follower's time limit for joining a leader after each failed attempt, and resets it when the election ends.
 *
 * <p>Aeron allows one election timeout for each step, such as connecting to the leader's archive and flushing the first entries. On a
 * slow disk or a busy machine, every attempt would fail. The detection of a failed leader uses a copy of the configured value, and is
 * not affected. Runs in each duty cycle of the consensus module.
 */
public final class CatchUpBackoff implements LongConsumer {
    public static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusModule.Context module;
    private final long firstNs;
    private boolean wasJoining;

    public CatchUpBackoff(final ConsensusModule.Context module) {
        this.module = module;
        firstNs = module.leaderHeartbeatTimeoutNs();
    }

    @Override
    public void accept(final long time) {
        final ElectionState step = ElectionState.get(module.electionStateCounter());
        if (step == ElectionState.CLOSED) {
            module.leaderHeartbeatTimeoutNs(firstNs);
        } else if (step == ElectionState.INIT && wasJoining) {
            module.leaderHeartbeatTimeoutNs(
                    Math.min(2 * module.leaderHeartbeatTimeoutNs(), Math.max(firstNs, LONGEST_NS)));
        }
        wasJoining = step != ElectionState.CLOSED && step.code() >= ElectionState.FOLLOWER_LOG_REPLICATION.code();
    }
}
