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
import io.stowage.server.cluster.members.ReachableFollowers;
import io.stowage.server.cluster.status.MemberStatuses;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServingChecks;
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
 * Carries out a {@link LeadershipTransfer} on its own thread: takes the leader out of the cluster, waits until another member
 * leads, and rejoins as a follower. It does so only if enough other members are reachable to elect a leader. Aeron
 * Cluster offers no direct transfer, so the successor cannot be chosen.
 *
 * <p>It also starts a transfer if the leader is unfit ({@link LeaderFitness}), and makes a member that is stuck in an
 * election leave and rejoin ({@link ElectionStallDetector}).
 */
public final class LeadershipTransferRunner implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeadershipTransferRunner.class);
    private static final String THREAD_NAME = "stowage-hand-over";
    private static final long POLL_INTERVAL_MS = 20;
    private static final long IDLE_INTERVAL_MS = 200;
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long REJOIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FITNESS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DISK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long CLOSE_TIMEOUT_MS = 60_000;
    private static final ErrorHandler SILENT = error -> {};

    private final ClusterMemberContext ctx;
    private final LeadershipTransfer transfer;
    private final MemberCore core;
    private final LongSupplier appliedPosition;
    private final ElectionStallDetector joining;
    private final MemberStatuses statuses;
    private final LeaderFitness fitness;
    private final ServingChecks checks;
    private final ErrorHandler failed;
    private final Runnable terminated;
    private final ReachableFollowers others;
    private final int membersNeeded;
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, IDLE_INTERVAL_MS, this::poll, this::onError);
    private AeronCluster.@Nullable AsyncConnect probe;
    private long nextFitnessNs = System.nanoTime();

    /**
     * Creates the runner.
     *
     * @param core the part of the member that leaves and rejoins.
     * @param failed receives any error, which is fatal for the member.
     * @param terminated runs when the member has stopped because of an error.
     */
    public LeadershipTransferRunner(
            final ClusterMemberContext ctx,
            final File clusterDirectory,
            final LeadershipTransfer transfer,
            final MemberCore core,
            final MemberStatuses statuses,
            final ServingChecks checks,
            final LongSupplier appliedPosition,
            final ErrorHandler failed,
            final Runnable terminated) {
        this.ctx = ctx;
        this.transfer = transfer;
        this.core = core;
        this.appliedPosition = appliedPosition;
        this.joining = new ElectionStallDetector(
                ctx.elections().electionTimeoutNs(), ctx.elections().startupCanvassTimeoutNs(), System.nanoTime());
        this.failed = failed;
        this.terminated = terminated;
        this.others = new ReachableFollowers(clusterDirectory, ctx.elections().queryTimeoutNs());
        this.membersNeeded = ctx.members().size() / 2 + 1;
        this.statuses = statuses;
        this.checks = checks;
        this.fitness = new LeaderFitness(ctx.memberId(), membersNeeded);
    }

    /** Starts the thread that handles transfer requests. Close it before the core. */
    public void start() {
        task.start();
    }

    private void poll() {
        if (core.hasEnded()) {
            task.end();
            terminated.run();
            return;
        }
        if (transfer.stage() == LeadershipTransfer.Stage.REQUESTED) {
            grantOrRefuse();
        }
        watchFitness();
        if (transfer.stage() == LeadershipTransfer.Stage.LEAVING) {
            leaveAndRejoin();
            transfer.end();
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
            fitness.onTransfer(fault, nowNs);
            transfer.resign();
        } else if (core.isLeading() && checks.isUnfit() && canOthersElect() && checks.isUnfit()) {
            LOGGER.warn("member {} hands over the leadership: its clients wait for {}", ctx.memberId(), checks.cause());
            transfer.resign();
        }
    }

    private void watchJoining() {
        final ElectionState step = core.electionStep();
        final long committed = core.commitPosition();
        final long applied = appliedPosition.getAsLong();
        final ElectionStallDetector.Verdict verdict = joining.check(step, committed + applied, System.nanoTime());
        if (verdict == ElectionStallDetector.Verdict.WAIT) {
            return;
        }
        if (verdict == ElectionStallDetector.Verdict.STARTING) {
            LOGGER.info("member {} is still starting, at step {} of the election", ctx.memberId(), step);
            return;
        }
        LOGGER.warn(
                "member {} has made no progress for {} s, at step {} of the election; it has read the log up"
                        + " to position {}, and applied it up to {}: {}",
                ctx.memberId(),
                joining.stalledSeconds(),
                step,
                committed,
                applied,
                verdict == ElectionStallDetector.Verdict.REJOIN
                        ? "it will leave the cluster and rejoin"
                        : "check that a majority of the members is running and can reach it, and see 'stowage errors'");
        if (verdict == ElectionStallDetector.Verdict.REJOIN) {
            core.leave();
            try (Aeron aeron = connect()) {
                await(() -> canRejoin(aeron), REJOIN_TIMEOUT_NS);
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

    /**
     * Returns whether enough followers are reachable to elect a leader without this member. Waits up to the query
     * timeout for that, which lets followers report and a rejoining one finish.
     */
    private boolean canOthersElect() {
        others.reset();
        return await(() -> others.count() >= membersNeeded, ctx.elections().queryTimeoutNs());
    }

    private void grantOrRefuse() {
        if (!canOthersElect()) {
            final int reachable = others.count();
            LOGGER.warn(
                    "member {} remains the leader: electing another takes {} other members, and {} are reachable",
                    ctx.memberId(),
                    membersNeeded,
                    reachable);
            transfer.refuse(membersNeeded, reachable);
            return;
        }
        transfer.grant();
        await(() -> transfer.stage() != LeadershipTransfer.Stage.GRANTED, ANSWER_TIMEOUT_NS);
        transfer.expire();
    }

    private void leaveAndRejoin() {
        final long begunNs = System.nanoTime();
        LOGGER.info("member {} leaves the cluster briefly so that another member is elected leader", ctx.memberId());
        core.leave();
        final boolean hasLeader = awaitSuccessor();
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
                hasLeader ? "another member is the leader" : "no other leader was seen in that time");
    }

    /**
     * Waits until another member leads, and then until the media driver allows this member to rejoin. Returns false if
     * no leader appeared in time. If it rejoined earlier, this member would be re-elected, because no log is longer
     * than the last leader's.
     */
    private boolean awaitSuccessor() {
        final Aeron aeron = connect();
        try {
            final boolean hasLeader = await(
                    () -> probeForLeader(aeron),
                    2 * ctx.elections().queryTimeoutNs() + 4 * ctx.elections().longestCandidateTimeoutNs());
            await(() -> canRejoin(aeron), REJOIN_TIMEOUT_NS);
            return hasLeader;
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
     * Advances a probe for a leader among the other members, and returns whether it found one. The probe requests a
     * session without credentials: followers redirect it, and only a leader rejects it. Nothing is written to the log.
     * The probe restarts if a follower knows no leader yet.
     */
    private boolean probeForLeader(final Aeron aeron) {
        try {
            if (probe == null) {
                probe = AeronCluster.asyncConnect(new AeronCluster.Context()
                        .aeron(aeron)
                        .ownsAeronClient(false)
                        .ingressChannel("aeron:udp")
                        .ingressEndpoints(ctx.members().without(ctx.memberId()).ingressEndpoints())
                        .egressStreamId(MemberStreams.EGRESS)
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
     * Returns whether the media driver has released this member's previous consensus module. The driver cleans up once
     * a second, and no new module can start before that.
     */
    private static boolean canRejoin(final Aeron aeron) {
        return ClusterCounters.find(
                        aeron.countersReader(),
                        ConsensusModule.Configuration.CONSENSUS_MODULE_STATE_TYPE_ID,
                        ClusteredServiceContainer.Configuration.CLUSTER_ID_DEFAULT)
                == Aeron.NULL_VALUE;
    }

    /** Waits for a condition. Returns false on timeout, or if the thread is being stopped. */
    private boolean await(final BooleanSupplier condition, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        boolean isMet = condition.getAsBoolean();
        while (!isMet && System.nanoTime() - deadlineNs < 0 && task.pause(POLL_INTERVAL_MS)) {
            isMet = condition.getAsBoolean();
        }
        return isMet;
    }

    /** Abandons any transfer in progress, and waits for the thread to end. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}
