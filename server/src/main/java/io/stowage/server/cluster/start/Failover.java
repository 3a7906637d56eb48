package io.stowage.server.cluster.start;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.stowage.server.aeron.ElectionControl;
import io.stowage.server.aeron.PublicationTimers;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.lifecycle.NominationRank;
import io.stowage.server.cluster.start.LeaderExitWatch.Leader;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the elections of one consensus module: it starts one when the leader's process or log has ended, and delays the first
 * nomination by {@link NominationRank}. Confined to the module's thread, and closed after it.
 */
final class Failover implements AutoCloseable {
    private final ClusterMemberContext ctx;
    private final LeaderExitWatch watch;
    private final IntPredicate abstains;
    private final PublicationTimers timers;
    private @Nullable ElectionControl control;

    /** Null during an election, and on the leader. */
    private @Nullable Leader followed;

    /**
     * The leader from which the next nomination counts its rank, or null for a random delay. It is set in advance, because
     * one duty cycle can both begin an election and nominate.
     */
    private @Nullable Leader rankOrigin;

    private boolean wasElecting = true;

    Failover(
            final ClusterMemberContext ctx,
            final LeaderExitWatch watch,
            final IntPredicate abstains,
            final PublicationTimers timers) {
        this.ctx = ctx;
        this.watch = watch;
        this.abstains = abstains;
        this.timers = timers;
    }

    void onLaunch(final ConsensusModule module) {
        control = new ElectionControl(module);
    }

    /** Call after each duty cycle, before the guards that follow the election state. */
    void onCycle(final ConsensusModule.Context module) {
        if (followed != null && canElect(module)) {
            if (watch.hasEnded(followed)) {
                control().leaveLeader("the leader's process has ended");
            } else if (control().hasLogEnded()) {
                control().leaveLeader("the leader has closed its log");
            }
        }
        if (isElecting(module) == wasElecting) {
            return;
        }
        wasElecting = !wasElecting;
        timers.failingOver(wasElecting && followed != null);
        if (wasElecting) {
            followed = null;
        } else {
            followed = control().leader() == ctx.memberId()
                    ? null
                    : new Leader(
                            control().leader(), module.leadershipTermIdCounter().getPlain());
            rankOrigin = followed;
        }
        watch.follow(followed);
    }

    /**
     * Returns the module's source of nomination delays, which Aeron multiplies by half the candidate timeout. After a
     * failed ballot they are random again, in case the members disagree about their ranks.
     */
    Random nominationDelays() {
        return new Random() {
            private static final long serialVersionUID = 1;

            @Override
            public double nextDouble() {
                final Leader predecessor = rankOrigin;
                rankOrigin = null;
                return predecessor == null
                        ? super.nextDouble()
                        : NominationRank.of(
                                ctx.memberId(),
                                predecessor.member(),
                                ctx.members().ids(),
                                control()::couldWin,
                                abstains);
            }
        };
    }

    /** Aeron's own timeout also waits for a snapshot to end. */
    private static boolean canElect(final ConsensusModule.Context module) {
        return !isElecting(module) && module.moduleStateCounter().getPlain() == ConsensusModule.State.ACTIVE.code();
    }

    private static boolean isElecting(final ConsensusModule.Context module) {
        return module.electionStateCounter().getPlain() != ElectionState.CLOSED.code();
    }

    private ElectionControl control() {
        return Objects.requireNonNull(control);
    }

    @Override
    public void close() {
        timers.failingOver(false);
        watch.follow(null);
    }
}
