package io.stowage.server.cluster.lifecycle;

import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.log.LogFillsDiskException;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.StorageStatus;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the state of a member, from its start to its end. One thread calls {@link #doWork}, which takes one step and never
 * blocks. Any thread may read the {@link #status}.
 */
public final class MemberLifecycle {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberLifecycle.class);

    /** A member with an intact log asks the others only to learn whether a fetch would save time. */
    private static final long FIRST_REPLIES_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long DISK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** The backlog of committed but unapplied log below which a member is ready. It allows for normal lag under load. */
    private static final long CAUGHT_UP_BYTES = 2 << 20;

    private static final long STEP_INTERVAL_MS = 200;
    /** An election and a request for a hand-over are events, so a settled member only looks for slow changes. */
    private static final long SETTLED_STEP_INTERVAL_MS = 1_000;

    /**
     * What readiness and monitoring show.
     *
     * @param awaited what the member is waiting for; empty if it is ready.
     * @param isStarting whether it has not had a leader yet, and that is no cause for concern.
     * @param recentElections the changes of leader that it has seen within {@link ElectionHistory#WINDOW_MINUTES}.
     */
    public record Status(MemberState state, String awaited, boolean isStarting, int recentElections) {}

    private final MemberSettings settings;
    private final MemberActions actions;
    private final Candidacy candidacy;
    private final JoinWait join;
    private final ExitChecks exits;
    private final DamageRepair repair;
    private final HandOver handOver;
    private final ElectionStallDetector stalls;
    private final ElectionHistory elections = new ElectionHistory();

    private volatile Status status = new Status(MemberState.STARTING, "the start", true, 0);
    private MemberState state = MemberState.STARTING;
    private long stateSinceNs;

    /** The last change that was handed to the worker. */
    private CompletableFuture<?> work = CompletableFuture.completedFuture(true);

    /** The leader whose state is being fetched; null once that fetch is abandoned. */
    private JoinRules.@Nullable Fetch source;

    /** How long the current hand-over waits for another leader. */
    private long successorTimeoutNs;
    /** Why the member is out of space, or stopping. */
    private @Nullable ServerException stopCause;

    public MemberLifecycle(
            final MemberSettings settings,
            final MemberActions actions,
            final LeadershipTransfer transfer,
            final Candidacy candidacy,
            final StorageStatus storage,
            final long nowNs) {
        this.settings = settings;
        this.actions = actions;
        this.candidacy = candidacy;
        join = new JoinWait(settings, nowNs);
        exits = new ExitChecks(settings, actions, nowNs);
        repair = new DamageRepair(storage, nowNs);
        handOver = new HandOver(settings, actions, transfer);
        stalls = new ElectionStallDetector(settings.electionTimeoutNs(), settings.startupTimeoutNs(), nowNs);
        stateSinceNs = nowNs;
    }

    public Status status() {
        return status;
    }

    /** Returns how long the next step may wait if there is no event. */
    public long stepIntervalMs() {
        return status.awaited().isEmpty() && handOver.isIdle() ? SETTLED_STEP_INTERVAL_MS : STEP_INTERVAL_MS;
    }

    /**
     * Takes one step.
     *
     * @throws RuntimeException why the member has to stop. Its state is then {@link MemberState#STOPPED}.
     */
    public void doWork(final long nowNs, final MemberObservation seen) {
        if (state == MemberState.STOPPED) {
            return;
        }
        final JoinRules rules = seen.peers().rules(settings.size(), seen.own(), nowNs);
        candidacy.review(rules, nowNs);
        try {
            step(nowNs, seen, rules);
        } catch (final Throwable cause) {
            // This includes the checked exceptions that Aeron throws without declaring them.
            enter(MemberState.STOPPED, nowNs, "it cannot go on");
            throw cause;
        } finally {
            final boolean isStarting =
                    state != MemberState.STOPPED && elections.isEmpty() && !join.isMajorityOverdue(rules, nowNs);
            status = new Status(state, awaited(seen), isStarting, elections.recent(nowNs));
        }
    }

    private void step(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        if (work.isCompletedExceptionally()) {
            onWorkFailed(work.exceptionNow(), nowNs);
            return;
        }
        if (!seen.isRunning()) {
            enter(MemberState.STOPPED, nowNs, "it is shutting down");
            return;
        }
        switch (state) {
            case STARTING -> starting(nowNs, seen, rules);
            case WAITING -> waiting(nowNs, seen, rules);
            case FETCHING -> fetching(nowNs, seen, rules);
            case INSTALLING -> installing(nowNs, seen);
            case LOADING -> loading(nowNs);
            case OUT_OF_SPACE -> outOfSpace(nowNs, rules);
            case ELECTING, CATCHING_UP, FOLLOWING, LEADING -> voting(nowNs, seen, rules);
            case HANDING_OVER -> handingOver(nowNs, seen, rules);
            case STOPPING -> stopping();
            case STOPPED -> {}
        }
    }

    private void starting(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        if (!isIntact(seen)) {
            enter(MemberState.WAITING, nowNs, seen.logCause());
        } else if (settings.size() <= 2) {
            // The others cannot have a leader without this member, so there is nothing to fetch.
            load(actions.start(), nowNs, "its log is intact");
        } else if (rules.trailsSnapshotBy(settings.fetchBytes())) {
            enter(MemberState.WAITING, nowNs, "its log is far behind");
        } else if (seen.peers().isFirstRoundOver() || nowNs - stateSinceNs > FIRST_REPLIES_NS) {
            load(actions.start(), nowNs, "its log is intact");
        }
    }

    private void waiting(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        exits.requireMembership(seen, rules, nowNs);
        if (join.shouldKeepCompleteLog(seen, rules, nowNs)) {
            LOGGER.warn("member {} keeps its log, because the others have no leader", settings.id());
            load(actions.markIntact().thenCompose(_ -> actions.start()), nowNs, "its log is complete");
            return;
        }
        switch (join.decide(seen, rules, nowNs)) {
            case JoinRules.Wait wait -> join.report(wait, seen, rules, nowNs);
            case JoinRules.Join decision -> {
                final CompletableFuture<?> kept = actions.keepLog(decision, rules.highestTerm(decision.identity()));
                load(kept.thenCompose(_ -> actions.start()), nowNs, "there is no leader to fetch the state from");
            }
            case JoinRules.Fetch leader -> {
                if (join.mayFetch(nowNs)) {
                    source = leader;
                    work = actions.fetch(leader);
                    enter(MemberState.FETCHING, nowNs, "a majority confirms the leader of term " + leader.term());
                }
            }
        }
    }

    private void fetching(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        exits.requireMembership(seen, rules, nowNs);
        if (source != null && !join.confirms(source, seen, rules, nowNs)) {
            // A deposed leader's log may lack acknowledged entries.
            source = null;
            actions.abandonFetch();
        }
        if (!isWorkDone()) {
            return;
        }
        if (source != null && hasWorkSucceeded()) {
            work = actions.install(source.identity(), rules.highestTerm(source.identity()));
            enter(MemberState.INSTALLING, nowNs, "the copy is complete");
        } else {
            onFetchFailed(nowNs, seen);
        }
    }

    private void installing(final long nowNs, final MemberObservation seen) {
        if (!isWorkDone()) {
            return;
        }
        if (hasWorkSucceeded()) {
            load(actions.start(), nowNs, "it has the leader's log");
        } else {
            onFetchFailed(nowNs, seen);
        }
    }

    private void onFetchFailed(final long nowNs, final MemberObservation seen) {
        if (isIntact(seen)) {
            load(actions.start(), nowNs, "the fetch has failed, and its own log is intact");
        } else {
            join.onFetchFailed(nowNs);
            enter(MemberState.WAITING, nowNs, "the fetch has failed");
        }
    }

    private void load(final CompletableFuture<?> started, final long nowNs, final String reason) {
        work = started;
        enter(MemberState.LOADING, nowNs, reason);
    }

    private void loading(final long nowNs) {
        if (isWorkDone()) {
            handOver.onJoined();
            exits.reset(nowNs);
            repair.postpone(nowNs);
            enter(MemberState.ELECTING, nowNs, "its consensus module has started");
        }
    }

    /** Only a running member takes the snapshot that would let it delete its log, so it can only replace the log. */
    private void outOfSpace(final long nowNs, final JoinRules rules) {
        if (rules.confirmedLeader().isPresent()) {
            abandonLog("the disk of " + settings.directory() + " is full of log", nowNs);
        } else if (nowNs - stateSinceNs > 2 * settings.queryTimeoutNs()) {
            throw Objects.requireNonNull(stopCause);
        }
    }

    /** The step of all states in which the consensus module runs. */
    private void voting(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        followConsensus(nowNs, seen);
        final boolean isStuck = stalls.isStuck(settings.id(), seen, nowNs);
        final Optional<String> reasonToHandOver = handOver.poll(seen, rules, nowNs);
        if (reasonToHandOver.isPresent()) {
            beginHandOver(handOver.successorTimeoutNs(), nowNs, reasonToHandOver.get());
        } else if (repair.isRestartDue(rules, nowNs)) {
            stopForRepair(nowNs, seen);
        } else if (state.hasLeader()) {
            exits.reset(nowNs);
            if (seen.own().condition() == Condition.INCOMPLETE && seen.own().hasLeader() && isWorkDone()) {
                work = actions.markIntact();
            }
        } else if (isStuck) {
            leaveStuckElection(nowNs, seen);
        } else {
            exits.requireMembership(seen, rules, nowNs);
            exits.findLogGap(seen, rules, nowNs).ifPresent(gap -> abandonLog(gap, nowNs));
        }
    }

    private void leaveStuckElection(final long nowNs, final MemberObservation seen) {
        if (ElectionStallDetector.awaitsFollowers(seen.consensus().step()) && candidacy.canOthersElect()) {
            // The cause may be its own firewall, and it would win again if it rejoined at once.
            // After failed attempts to join, the others are slow to give up the current one, and slow to nominate.
            final long timeoutNs = 2 * settings.longestJoinTimeoutNs() + handOver.successorTimeoutNs();
            beginHandOver(timeoutNs, nowNs, "it has won the election, but no majority can follow it");
        } else {
            load(actions.leave().thenCompose(_ -> actions.rejoin()), nowNs, "its election is stuck");
        }
    }

    /** Aeron Cluster runs the elections, so its module decides among these four states. */
    private void followConsensus(final long nowNs, final MemberObservation seen) {
        final ElectionState step = seen.consensus().step();
        if (step == ElectionState.CLOSED) {
            elections.onLeader(seen.own(), nowNs);
            enter(
                    seen.consensus().isLeading() ? MemberState.LEADING : MemberState.FOLLOWING,
                    nowNs,
                    "the election has ended");
        } else if (step.code() >= ElectionState.FOLLOWER_LOG_REPLICATION.code()) {
            enter(MemberState.CATCHING_UP, nowNs, "it has found a leader");
        } else if (state != MemberState.CATCHING_UP || nowNs - stateSinceNs > settings.electionTimeoutNs()) {
            // A catch-up returns to the first step for a moment after each term, which would fill the log with changes.
            enter(MemberState.ELECTING, nowNs, "it has no leader");
        }
    }

    private void beginHandOver(final long timeoutNs, final long nowNs, final String reason) {
        successorTimeoutNs = timeoutNs;
        work = actions.leave();
        enter(MemberState.HANDING_OVER, nowNs, reason);
    }

    private void handingOver(final long nowNs, final MemberObservation seen, final JoinRules rules) {
        if (!isWorkDone()) {
            // The others begin their election only when the module has closed.
            stateSinceNs = nowNs;
            return;
        }
        final long waitedNs = nowNs - stateSinceNs;
        final boolean hasSuccessor = handOver.hasSuccessor(rules);
        if (!hasSuccessor && waitedNs < successorTimeoutNs) {
            // It would be elected again, because no log is longer than the last leader's.
            return;
        }
        if (!handOver.isDiskHung(seen)) {
            load(
                    actions.rejoin(),
                    nowNs,
                    hasSuccessor ? "another member is the leader" : "no other leader was seen in time");
        } else if (waitedNs > DISK_TIMEOUT_NS) {
            throw new ServerException(
                    "the disk of " + settings.directory()
                            + " is unresponsive, so this member cannot rejoin the cluster; repair the disk and restart the member");
        }
    }

    private void stopForRepair(final long nowNs, final MemberObservation seen) {
        // The repair marker lets the next start vote with this log if there is no leader. A log that may lack entries
        // must not vote, so it keeps its own marker, which also causes a fetch.
        if (isIntact(seen)) {
            work = actions.markForRepair();
        }
        // A disk that has damaged data may also hang, and nobody must count on this member while it writes the marker.
        work = CompletableFuture.allOf(work, actions.leave());
        stopCause = new ServerException(
                LogState.REPAIR_CAUSE + "; start it again, and it fetches the state from the leader");
        enter(MemberState.STOPPING, nowNs, LogState.REPAIR_CAUSE);
    }

    private void abandonLog(final String cause, final long nowNs) {
        work = actions.markUnusable(cause);
        stopCause = LogState.cannotCatchUp(cause);
        enter(MemberState.STOPPING, nowNs, cause);
    }

    private void stopping() {
        if (isWorkDone()) {
            throw Objects.requireNonNull(stopCause);
        }
    }

    private void onWorkFailed(final Throwable cause, final long nowNs) {
        if (cause instanceof final LogFillsDiskException full) {
            work = CompletableFuture.completedFuture(false);
            stopCause = full;
            enter(MemberState.OUT_OF_SPACE, nowNs, "its log fills the disk");
        } else {
            LangUtil.rethrowUnchecked(cause);
        }
    }

    /** Work that has failed is not done: the next step handles the failure. */
    private boolean isWorkDone() {
        return work.state() == Future.State.SUCCESS;
    }

    private boolean hasWorkSucceeded() {
        return Objects.equals(work.resultNow(), true);
    }

    private static boolean isIntact(final MemberObservation seen) {
        return seen.own().condition() == Condition.INTACT;
    }

    /** The only place where the state changes. */
    private void enter(final MemberState next, final long nowNs, final String reason) {
        if (next != state) {
            LOGGER.info("member {} changes from {} to {}: {}", settings.id(), state.label(), next.label(), reason);
            state = next;
            stateSinceNs = nowNs;
        }
    }

    private String awaited(final MemberObservation seen) {
        final String refusal =
                seen.peers().tooOld().isEmpty() ? "" : "; " + seen.peers().refusal();
        return switch (state) {
            case STARTING -> "the start";
            case WAITING -> join.awaited() + refusal;
            case FETCHING, INSTALLING -> "the state, which it is fetching from the leader";
            case LOADING -> "the state, which it is loading from its disk";
            case OUT_OF_SPACE -> "a leader, because its log fills the disk";
            case ELECTING ->
                "a leader: a majority of the members " + settings.members() + " must run and reach each other"
                        + refusal;
            case CATCHING_UP -> "the log: it is catching up with the leader";
            case FOLLOWING, LEADING -> {
                final long behind =
                        seen.consensus().commitPosition() - seen.consensus().appliedPosition();
                yield behind < CAUGHT_UP_BYTES ? "" : "the log: " + behind + " committed bytes are not applied yet";
            }
            case HANDING_OVER -> "another member to become leader, before it rejoins";
            case STOPPING, STOPPED -> "a restart: it is shutting down";
        };
    }
}
