package io.stowage.server.cluster.start;

import io.stowage.server.aeron.CatchUpBackoff;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.config.ElectionContext;
import io.stowage.server.cluster.lifecycle.MemberLifecycle;
import io.stowage.server.cluster.lifecycle.MemberObservation;
import io.stowage.server.cluster.lifecycle.MemberSettings;
import io.stowage.server.cluster.lifecycle.MemberSettings.Bootstrap;
import io.stowage.server.cluster.lifecycle.MemberState;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServerException;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/** Runs a member's {@link MemberLifecycle} on the system clock. A step follows each event, and otherwise a timer. */
final class LifecycleRunner implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    /** Fetching the state takes about as long as catching up on this much log. */
    private static final long FETCH_BYTES = 64 << 20;

    private final MemberLifecycle lifecycle;
    private final Supplier<MemberObservation> observer;
    private final PeriodicTask task;

    /** Creates the runner. {@code stop} receives the reason why the member cannot go on. */
    LifecycleRunner(
            final MemberLifecycle lifecycle, final Supplier<MemberObservation> observer, final ErrorHandler stop) {
        this.lifecycle = lifecycle;
        this.observer = observer;
        task = new PeriodicTask("stowage-member", 0, this::stepAndPause, error -> onError(error, stop));
    }

    static MemberSettings settings(final ClusterMemberContext ctx) {
        final ElectionContext elections = ctx.elections();
        final long keepBytes =
                ctx.config().isSet(Key.CLUSTER_LOG_KEEP_BYTES) ? ctx.log().keepBytes() : 0;
        return new MemberSettings(
                ctx.memberId(),
                ctx.members().size(),
                elections.electionTimeoutNs(),
                elections.queryTimeoutNs(),
                elections.startupCanvassTimeoutNs(),
                elections.longestCandidateTimeoutNs(),
                CatchUpBackoff.LONGEST_NS,
                bootstrap(ctx),
                Math.max(FETCH_BYTES, keepBytes),
                ctx.directory().toString(),
                ctx.members().toString());
    }

    private static Bootstrap bootstrap(final ClusterMemberContext ctx) {
        if (ctx.hasServedBefore()) {
            return Bootstrap.NEVER;
        }
        return ctx.config().isTrue(Key.CLUSTER_BOOTSTRAP_NEEDS_ALL) ? Bootstrap.WITH_ALL : Bootstrap.WITH_MAJORITY;
    }

    /** Takes steps on the caller's thread until the member votes, or has to wait for others. Throws if it cannot start. */
    void runFirstSteps(final boolean isOnlyMember) {
        do {
            step();
        } while (isLaunching(isOnlyMember) && task.pause(lifecycle.stepIntervalMs()));
        if (task.isEnded() && isLaunching(isOnlyMember)) {
            throw new ServerException("the start of the member was interrupted");
        }
    }

    private boolean isLaunching(final boolean isOnlyMember) {
        return switch (status().state()) {
            case STARTING, LOADING, OUT_OF_SPACE, STOPPING -> true;
            case WAITING -> isOnlyMember;
            default -> false;
        };
    }

    /** Takes the further steps in the background. */
    void start() {
        task.start();
    }

    void wake() {
        task.wake();
    }

    MemberLifecycle.Status status() {
        return lifecycle.status();
    }

    private void stepAndPause() {
        step();
        task.pause(lifecycle.stepIntervalMs());
    }

    private void onError(final Throwable error, final ErrorHandler stop) {
        stop.onError(error);
        task.pause(lifecycle.stepIntervalMs());
    }

    private void step() {
        final MemberState before = status().state();
        final MemberObservation seen = observer.get();
        lifecycle.doWork(System.nanoTime(), seen);
        if (status().state() == MemberState.STOPPED) {
            task.end();
        } else if (status().state() != before) {
            task.wake();
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
