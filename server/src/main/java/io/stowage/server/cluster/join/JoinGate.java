package io.stowage.server.cluster.join;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterEvent;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.ServerException;
import io.stowage.server.UpgradePolicy;
import io.stowage.server.aeron.BallotBackoff;
import io.stowage.server.aeron.GuardedModule;
import io.stowage.server.aeron.LeaderPacing;
import io.stowage.server.aeron.TermGuard;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.log.LogFillsDiskException;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ResourceStack;
import java.io.IOException;
import java.net.BindException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * Starts a member's consensus module once the member may vote: immediately if its log is intact, and otherwise on a separate thread,
 * after it has asked the other members.
 */
public final class JoinGate implements AutoCloseable {

    private static final long CLOSE_TIMEOUT_MS = 60_000;
    private static final long LEADER_CHECK_INTERVAL_MS = 50;

    /** Matches Aeron's message that it has truncated the log, which is the only way in which it reports that. */
    private static final Pattern TRUNCATION =
            Pattern.compile("Truncating Cluster Log.* this\\.commitPosition=(\\d+).* newPosition=(\\d+)");

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final MemberEncryption encryption;
    private final Participant member;
    private final ErrorHandler errors;
    private final LogFiles files;
    private final OwnState own;
    private final ConsensusFilter filter;
    private final TermGuard terms;
    private final ResourceStack opened = new ResourceStack();
    private final PeriodicTask task = new PeriodicTask("stowage-join", 0, this::awaitPermission, this::onError);
    private final long startNs = System.nanoTime();
    private volatile @Nullable MembershipWatch watch;
    private volatile @Nullable PendingJoin pending;
    private @Nullable Aeron port;

    /**
     * Checks and repairs the member's log on disk. This must happen before the media driver starts and deletes the
     * counters of the last run.
     */
    public JoinGate(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final MemberEncryption encryption,
            final Participant member,
            final ErrorHandler errors) {
        this.ctx = ctx;
        this.names = names;
        this.encryption = encryption;
        this.member = member;
        this.errors = errors;
        files = new LogFiles(ctx.directory());
        final LogState log = LogRecovery.run(ctx.directory(), ctx.media().aeronDirectoryName());
        if (log.condition() == Condition.UNUSABLE && ctx.members().size() <= 2) {
            throw new ServerException("this member cannot start, because " + log.cause()
                    + "; run 'stowage cluster restore' on a backup or a data directory");
        }
        try {
            final ClusterIdentity identity = log.condition() == Condition.EMPTY
                    ? new ClusterIdentity(ctx.clusterId(), 0, 0)
                    : ClusterIdentity.read(files, ctx.clusterId());
            own = new OwnState(
                    ctx.memberId(), identity, log, files.votedTerm().orElse(LogState.NO_TERM), member.storage());
        } catch (final IOException e) {
            throw failure(e);
        }
        own.offer = ctx.upgradePolicy() == UpgradePolicy.AUTO ? ctx.configuredLimits() : null;
        terms = new TermGuard(
                ctx.elections().queryTimeoutNs() + ctx.elections().longestCandidateTimeoutNs(),
                canCandidateHide() ? BallotBackoff.LONGEST_NS : 0);
        filter = new ConsensusFilter(ctx.members(), own, names, terms, encryption);
        filter.onFeatureLevel(member.featureLevel());
    }

    /** Returns the filter to install in the member's media driver. */
    public DatagramFilter filter() {
        return filter;
    }

    /** Starts to query the other members in the background. The media driver must be running. */
    public void queryMembers() {
        try {
            final PeerProbe probe = opened.keep(new PeerProbe(
                    ctx.members(),
                    ctx.memberId(),
                    names,
                    encryption,
                    ctx.elections().queryTimeoutNs()));
            watch = opened.keep(new MembershipWatch(ctx, own, filter, member, probe, errors).start());
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    /** Starts the member if its log is intact and recent, and otherwise starts to wait until it may vote. */
    public void open() {
        final MembershipWatch started = Objects.requireNonNull(watch);
        if (own.log().condition() == Condition.INTACT && (ctx.members().size() <= 2 || !started.isFarBehind())) {
            try {
                startMember();
                return;
            } catch (final IOException e) {
                throw failure(e);
            }
        }
        port = opened.keep(PendingJoin.bindPort(ctx, this::onError));
        pending = new PendingJoin(ctx, own, names, started.probe, started);
        if (ctx.members().size() == 1) {
            awaitPermission();
        } else {
            task.start();
        }
    }

    /** Returns the limits with which a new cluster starts, or empty if it must start at feature level 1. */
    public Optional<LoggedLimits> initialLimits() {
        return Objects.requireNonNull(watch).initialLimits();
    }

    /** Returns whether no majority replies, although the time for the members to start has passed. */
    public boolean isMajorityOverdue() {
        final MembershipWatch current = watch;
        return current != null && current.isMajorityOverdue();
    }

    /** Returns what the member is waiting for before it may vote, or an empty string once it has started. */
    public String awaited() {
        final PendingJoin current = pending;
        return current == null ? "" : current.awaited();
    }

    /**
     * Returns a callback to run in each duty cycle of the consensus module, which tracks its election state and terms.
     * It also shortens the module's startup wait for absent members: by the time since this gate was created, or to one
     * election timeout if those members are known not to vote.
     */
    public LongConsumer observer(final ConsensusModule.Context module, final LongSupplier flushNs) {
        final MembershipWatch current = Objects.requireNonNull(watch);
        final long shortestNs = ctx.elections().electionTimeoutNs();
        final long remainingNs =
                Math.max(2 * shortestNs, ctx.elections().startupCanvassTimeoutNs() - (System.nanoTime() - startNs));
        final BallotBackoff ballots =
                new BallotBackoff(ctx.elections().candidateTimeoutNs(), this::longestBallotNs, flushNs);
        return time -> {
            own.observe(module);
            terms.observe(module);
            module.electionTimeoutNs(
                    ballots.timeoutNs(ElectionState.get(module.electionStateCounter()), terms.hasMajority(), time));
            module.startupCanvassTimeoutNs(current.hasAllVoters() ? shortestNs : remainingNs);
        };
    }

    /** Returns whether a majority can confirm a leader to a voter while its candidate's ballot is still open. */
    private boolean canCandidateHide() {
        return ctx.members().size() >= 5;
    }

    /** Voters of earlier releases do not allow for long ballots. */
    private long longestBallotNs() {
        return canCandidateHide() && member.featureLevel() < FeatureLevel.V0_6
                ? ctx.elections().longestCandidateTimeoutNs()
                : BallotBackoff.LONGEST_NS;
    }

    /** Launches the consensus module with the safety checks in place. Its context must have an {@link #observer}. */
    public ConsensusModule launch(final ConsensusModule.Context module, final LeaderPacing pacing) {
        return GuardedModule.launch(module, terms, encryption, pacing);
    }

    /**
     * Records that the consensus module has been closed, so that this member reports itself to the others as starting.
     */
    public void onLeft() {
        own.markStarting();
    }

    /**
     * Forwards an error of the consensus module, and stops the member to fetch the state again if committed entries
     * were truncated. That happens if a majority lost entries and elected a leader without this member: Aeron truncates
     * this member's log, but keeps the state, snapshots and terms built on the removed entries.
     */
    public void onConsensusError(final Throwable error) {
        errors.onError(error);
        final Matcher truncation = TRUNCATION.matcher(String.valueOf(error.getMessage()));
        if (!(error instanceof ClusterEvent) || !truncation.find()) {
            return;
        }
        final long end = Long.parseLong(truncation.group(2));
        try (RecordingLog terms = new RecordingLog(files.cluster().toFile(), false)) {
            final RecordingLog.Entry last = terms.findLastTerm();
            if (end < Long.parseLong(truncation.group(1)) || (last != null && end < last.termBaseLogPosition)) {
                member.fail(abandonLog(
                        files, "it has entries beyond position " + end + " that the majority does not have"));
            }
        } catch (final IOException e) {
            member.fail(failure(e));
        }
    }

    /**
     * Marks the log as unusable, so that the next start fetches the state from the leader, and returns the exception
     * with which to stop.
     */
    static ServerException abandonLog(final LogFiles files, final String cause) throws IOException {
        files.markUnusable(cause);
        return new ServerException("this member cannot catch up, because " + cause
                + "; start it again, and it fetches the state from the leader");
    }

    private void awaitPermission() {
        try {
            if (Objects.requireNonNull(pending).await(task)) {
                startMember();
                pending = null;
                CloseHelper.close(port);
            }
            task.end();
        } catch (final IOException e) {
            throw failure(e);
        }
    }

    private void startMember() throws IOException {
        files.beginRun(ctx.syncLevel());
        terms.onStart(files.votedTerm().orElse(LogState.NO_TERM));
        own.markStarting();
        try {
            member.start(opened);
        } catch (final LogFillsDiskException e) {
            // Only a running member takes the snapshot that would let it delete this log.
            throw awaitConfirmedLeader() ? abandonLog(files, "the disk of " + ctx.directory() + " is full of log") : e;
        }
    }

    private boolean awaitConfirmedLeader() {
        final long deadlineNs = System.nanoTime() + 2 * ctx.elections().queryTimeoutNs();
        while (Objects.requireNonNull(watch).rules().confirmedLeader().isEmpty()) {
            if (System.nanoTime() - deadlineNs > 0 || !task.pause(LEADER_CHECK_INTERVAL_MS)) {
                return false;
            }
        }
        return true;
    }

    private ServerException failure(final IOException e) {
        final String advice = e instanceof BindException
                ? names.host(ctx.memberId())
                        + " must be an address of this machine; correct DNS, /etc/hosts or cluster.members"
                : "check the disk of " + ctx.directory();
        return new ServerException(
                "member " + ctx.memberId() + " cannot join the cluster (" + e.getMessage() + "): " + advice, e);
    }

    private void onError(final Throwable error) {
        task.end();
        member.fail(error);
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        final Throwable failed = opened.closeAll(null);
        if (failed != null) {
            LangUtil.rethrowUnchecked(failed);
        }
    }
}
