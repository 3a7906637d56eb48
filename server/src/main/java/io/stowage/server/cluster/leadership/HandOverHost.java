package io.stowage.server.cluster.leadership;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronException;
import io.aeron.security.AuthenticationException;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.ServerException;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.members.OtherMembers;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host's side of a {@link HandOver}: takes a leader out of the cluster, waits until another member leads, and brings it back as a
 * follower. Only where the leader hears of so many others that they can elect without it. Aeron Cluster knows no other way: whom
 * they elect cannot be chosen. In the same way it takes out and brings back a member that is stuck while it joins ({@link JoinWatch}).
 * It begins a handover itself if the leader is unfit ({@link LeaderFitness}). A thread of its own, which sleeps.
 */
public final class HandOverHost implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(HandOverHost.class);
    private static final String THREAD_NAME = "stowage-hand-over";
    private static final long LOOK_INTERVAL_MS = 20;
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long WAY_BACK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FITNESS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DISK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long CLOSE_TIMEOUT_MS = 60_000;
    private static final ErrorHandler SILENT = error -> {};

    private final ClusterMemberContext ctx;
    private final HandOver handOver;
    private final MemberCore core;
    private final LongSupplier appliedPosition;
    private final JoinWatch joining;
    private final MemberStatuses statuses;
    private final LeaderFitness fitness;
    private final ErrorHandler failed;
    private final Runnable terminated;
    private final OtherMembers others;
    private final int membersNeeded;
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, LOOK_INTERVAL_MS, this::look, this::onError);
    private AeronCluster.@Nullable AsyncConnect probe;
    private long nextFitnessNs = System.nanoTime();

    private HandOverHost(
            final ClusterMemberContext ctx,
            final File clusterDirectory,
            final HandOver handOver,
            final MemberCore core,
            final MemberStatuses statuses,
            final LongSupplier appliedPosition,
            final ErrorHandler failed,
            final Runnable terminated) {
        this.ctx = ctx;
        this.handOver = handOver;
        this.core = core;
        this.appliedPosition = appliedPosition;
        this.joining = new JoinWatch(ctx.elections().electionTimeoutNs(), System.nanoTime());
        this.failed = failed;
        this.terminated = terminated;
        this.others = new OtherMembers(clusterDirectory, ctx.elections().queryTimeoutNs());
        this.membersNeeded = ctx.members().size() / 2 + 1;
        this.statuses = statuses;
        this.fitness = new LeaderFitness(ctx.memberId(), membersNeeded);
    }

    /**
     * Waits for a service that wants to hand over.
     *
     * @param core       to be taken out, and brought back.
     * @param failed     told what went wrong on the way, which ends the member.
     * @param terminated told that the member ended by it.
     * @return to be closed before the core.
     */
    public static HandOverHost start(
            final ClusterMemberContext ctx,
            final File clusterDirectory,
            final HandOver handOver,
            final MemberCore core,
            final MemberStatuses statuses,
            final LongSupplier appliedPosition,
            final ErrorHandler failed,
            final Runnable terminated) {
        final HandOverHost started =
                new HandOverHost(ctx, clusterDirectory, handOver, core, statuses, appliedPosition, failed, terminated);
        started.task.start();
        return started;
    }

    private void look() {
        if (core.hasEnded()) {
            task.end();
            terminated.run();
            return;
        }
        if (handOver.stage() == HandOver.Stage.ASKED) {
            judge();
        }
        watchFitness();
        if (handOver.stage() == HandOver.Stage.LEAVING) {
            leaveAndComeBack();
            handOver.end();
        }
        watchJoining();
    }

    private void watchFitness() {
        final long nowNs = System.nanoTime();
        if (nowNs - nextFitnessNs < 0) {
            return;
        }
        nextFitnessNs = nowNs + FITNESS_INTERVAL_NS;
        final LeaderFitness.Fault fault =
                fitness.check(core.isLeading(), statuses.current(nowNs), nowNs, System.currentTimeMillis());
        if (fault != null && canOthersElect()) {
            LOGGER.warn("member {} hands over the leadership: {}", ctx.memberId(), fault.text());
            fitness.onHandOver(fault, nowNs);
            handOver.resign();
        }
    }

    private void watchJoining() {
        final ElectionState step = core.electionStep();
        final long agreed = core.commitPosition();
        final long applied = appliedPosition.getAsLong();
        final JoinWatch.Verdict verdict = joining.look(step, agreed + applied, System.nanoTime());
        if (verdict == JoinWatch.Verdict.WAIT) {
            return;
        }
        LOGGER.warn(
                "member {} has made no progress for {} s, at step {} of the election; it has read the log up"
                        + " to position {}, and applied it up to {}: {}",
                ctx.memberId(),
                joining.stoodSeconds(),
                step,
                agreed,
                applied,
                verdict == JoinWatch.Verdict.BEGIN_AGAIN
                        ? "it will leave the cluster and rejoin"
                        : "check that a majority of the members is running and can reach it, and see 'stowage errors'");
        if (verdict == JoinWatch.Verdict.BEGIN_AGAIN) {
            core.leave();
            try (Aeron aeron = connect()) {
                await(() -> isWayBackFree(aeron), WAY_BACK_TIMEOUT_NS);
            }
            if (!task.isEnded()) {
                core.join();
            }
        }
    }

    private void onError(final Throwable error) {
        task.end();
        failed.onError(error);
        terminated.run();
    }

    /** Followers are heard of several times in that time, and one that is about to come back may do so. */
    private boolean canOthersElect() {
        others.forget();
        return await(() -> others.heard() >= membersNeeded, ctx.elections().queryTimeoutNs());
    }

    private void judge() {
        if (!canOthersElect()) {
            final int heard = others.heard();
            LOGGER.warn(
                    "member {} remains the leader: electing another takes {} other members, and {} are reachable",
                    ctx.memberId(),
                    membersNeeded,
                    heard);
            handOver.refuse(membersNeeded, heard);
            return;
        }
        handOver.grant();
        await(() -> handOver.stage() != HandOver.Stage.GRANTED, ANSWER_TIMEOUT_NS);
        handOver.expire();
    }

    private void leaveAndComeBack() {
        final long begunNs = System.nanoTime();
        LOGGER.info("member {} leaves the cluster briefly so that another member is elected leader", ctx.memberId());
        core.leave();
        final boolean isLed = awaitSuccessor();
        final boolean isDiskUsable =
                await(() -> !fitness.isDiskHung(statuses.current(System.nanoTime())), DISK_TIMEOUT_NS);
        if (task.isEnded()) {
            return;
        }
        if (!isDiskUsable) {
            throw new ServerException(
                    "the disk of " + ctx.directory()
                            + " is unresponsive, so this member cannot rejoin the cluster; repair the disk and restart the member");
        }
        core.join();
        LOGGER.info(
                "member {} rejoins after {} ms: {}",
                ctx.memberId(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs),
                isLed ? "another member is the leader" : "no other leader was seen in that time");
    }

    /** Back too early, this member would be elected again: nobody's log is longer than that of the last leader. */
    private boolean awaitSuccessor() {
        final Aeron aeron = connect();
        try {
            final boolean isLed = await(
                    () -> hearsOfLeader(aeron),
                    2 * ctx.elections().queryTimeoutNs() + 4 * ctx.elections().longestCandidateTimeoutNs());
            await(() -> isWayBackFree(aeron), WAY_BACK_TIMEOUT_NS);
            return isLed;
        } finally {
            CloseHelper.quietCloseAll(probe, aeron);
            probe = null;
        }
    }

    private Aeron connect() {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clientName("stowage-successor-probe")
                .errorHandler(SILENT)
                .subscriberErrorHandler(SILENT));
    }

    /**
     * Asks the others for a session, a step at a time, and shows no credentials: followers send the question on to the leader, and only a leader
     * refuses. Nothing of it gets into the log. A follower that knows no leader yet makes it begin anew.
     */
    private boolean hearsOfLeader(final Aeron aeron) {
        try {
            if (probe == null) {
                probe = AeronCluster.asyncConnect(new AeronCluster.Context()
                        .aeron(aeron)
                        .ownsAeronClient(false)
                        .ingressChannel("aeron:udp")
                        .ingressEndpoints(ctx.members().without(ctx.memberId()).ingressEndpoints())
                        .egressChannel("aeron:udp?endpoint="
                                + ctx.members().member(ctx.memberId()).host() + ":0")
                        .messageTimeoutNs(ctx.elections().queryTimeoutNs())
                        .errorHandler(SILENT));
            }
            probe.poll();
            return false;
        } catch (final AuthenticationException refusedByALeader) {
            return true;
        } catch (final AeronException noLeaderYet) {
            CloseHelper.quietClose(probe);
            probe = null;
            return false;
        }
    }

    /**
     * Whether the media driver has let go of the consensus module that this member had: it looks after what clients leave behind once
     * a second, and until then there is no place for the next one.
     */
    private static boolean isWayBackFree(final Aeron aeron) {
        return ClusterCounters.find(
                        aeron.countersReader(),
                        ConsensusModule.Configuration.CONSENSUS_MODULE_STATE_TYPE_ID,
                        ClusteredServiceContainer.Configuration.CLUSTER_ID_DEFAULT)
                == Aeron.NULL_VALUE;
    }

    /** False where it did not happen in time, or this is closed. */
    private boolean await(final BooleanSupplier condition, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        boolean isMet = condition.getAsBoolean();
        while (!isMet && System.nanoTime() - deadlineNs < 0 && task.pause(LOOK_INTERVAL_MS)) {
            isMet = condition.getAsBoolean();
        }
        return isMet;
    }

    /** Gives a hand-over at hand up, and waits for the thread. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
