package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.JobLifecycle;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a request for a destination queued for each extent that needs a repair or a drain move, as far as
 * {@link RepairAdmission} allows, and passes the grants to {@link RepairCopier}. A job is planned again if its extent or
 * chunks change, after its copy is saved, and, with a backoff, after a failure.
 *
 * <p>A job without a destination stays queued, and the extent's other segments are queued as well if they are stale or
 * on draining chunks. Whichever is granted first runs; an extent has only one running copy at a time.
 */
@SuppressWarnings("doclint:missing")
public final class Repairs {
    /** The work limit of each step of a poll, in reviews of extents that need no job. */
    private static final int WORK_PER_POLL = 256;

    /** The work of planning a job or handling its refusal. */
    static final int JOB_WORK = 16;

    /** The work of starting a copy, which includes the guard's verdict and a call to the application. */
    private static final int START_WORK = 64;

    /** A grant is given up after 2 s. If the application polls seldom, one that has waited this long ignores the limit. */
    private static final long GRANT_OVERDUE_NS = TimeUnit.SECONDS.toNanos(1);

    private final RepairJobs jobs;
    private final RepairAdmission admission;
    private final RepairPlanner planner;
    private final RepairCopier copier;
    private final RepairOutcomes outcomes;
    private final RunningCopies running;
    private final RetryPause pause;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final ChunkChoice choice;
    private final Policies policies;
    private final Listings listings;
    private final WriteGate writes;
    private final Queue<RepairJob> reserved = new ArrayDeque<>();
    private final Queue<RepairJob> refused = new ArrayDeque<>();
    private LongConsumer blockedListener = ignored -> {};

    /** How many polls in a row have left reviews that were due, up to {@link #JOB_WORK}. */
    private int pollsBehind;

    private long nowNs;
    private @Nullable Long admitsFromNs;

    public Repairs(
            final RepairJobs jobs,
            final RepairAdmission admission,
            final RepairPlanner planner,
            final RepairCopier copier,
            final RepairOutcomes outcomes,
            final RunningCopies running,
            final RetryPause pause,
            final TableAccess table,
            final ChunkMap chunks,
            final ChunkChoice choice,
            final Policies policies,
            final Listings listings,
            final WriteGate writes) {
        this.jobs = jobs;
        this.admission = admission;
        this.planner = planner;
        this.copier = copier;
        this.outcomes = outcomes;
        this.running = running;
        this.pause = pause;
        this.table = table;
        this.chunks = chunks;
        this.choice = choice;
        this.policies = policies;
        this.listings = listings;
        this.writes = writes;
    }

    /**
     * Returns whether an extent has no running or queued copy, no running change of tier or space class and no save
     * with an unknown outcome, and all its segments are up to date on live chunks that are not being drained.
     */
    public boolean isIdle(final Extent extent) {
        return jobs.get(extent.id()) == null && !writes.isCopying(extent.id()) && RepairPlan.isIntact(extent, chunks);
    }

    /**
     * Sets the listener that receives the id of each extent whose repair may {@link #blockedPlan lack a destination} in
     * its tier.
     */
    public void setBlockedListener(final LongConsumer listener) {
        blockedListener = listener;
    }

    /**
     * Returns the plan of an extent's pending repair or drain move if it is up to date and
     * {@link RepairJob#isBlocked persistently lacks a usable destination} in the extent's tier; otherwise null.
     */
    public @Nullable RepairPlan blockedPlan(final Extent extent) {
        final RepairJob job = jobs.get(extent.id());
        return job != null && job.isBlocked(nowNs) && planner.isUpToDate(job, extent) ? job.lastPlan() : null;
    }

    public boolean isRebuilding() {
        return running.isRebuilding(nowNs);
    }

    /** Returns the extents in which a segment was recently overwritten although the others had no redundancy. */
    public Set<Long> unprotected() {
        return running.unprotected(nowNs);
    }

    /**
     * Returns the extents whose segment copy is running, queued or waiting for a retry. A balance, spread or
     * locality move counts only once it has started.
     */
    public Stream<Long> extents() {
        return Stream.concat(jobs.extents().stream(), admission.backlogExtents());
    }

    /** Returns the number of {@link #extents}. */
    public int count() {
        return jobs.extents().size() + admission.backlogSize();
    }

    /** Returns the rebuilds that are not in the protocol's queue. */
    public KeeperChannel.Backlog backlog() {
        return admission.backlogCounts();
    }

    /**
     * Returns the number of extents whose repair or drain copy has failed at least five times in a row, by the
     * destination chunk of the last failed attempt.
     */
    public Map<Integer, Long> failing() {
        return jobs.failingByChunk();
    }

    /** Describes an extent's running copy, and the repair that it waits for. {@code extent} is null if it is not known. */
    public List<JobStatus> status(final long id, final @Nullable Extent extent) {
        final List<JobStatus> found = Stream.of(running.jobOf(id), jobs.get(id))
                .filter(Objects::nonNull)
                .distinct()
                .map(RepairJob::status)
                .toList();
        if (!found.isEmpty() || extent == null) {
            return found;
        }
        if (planner.repair(extent, new RepairHistory()) != null) {
            return List.of(new JobStatus(JobStatus.Type.REPAIR, JobState.WAITING, JobLifecycle.AWAITS_TURN));
        }
        return extent.segments().stream()
                .filter(Segment::isStale)
                .map(segment -> new JobStatus(
                        JobStatus.Type.REPAIR,
                        JobState.WAITING,
                        "the stale segment waits for chunk " + segment.chunk() + ", which is down or in maintenance"))
                .toList();
    }

    /** Schedules a check of whether an extent needs a repair. Called when the extent or one of its chunks changes. */
    public void review(final long extent, final long atNs) {
        jobs.review(extent, atNs);
    }

    public void onChunkChanged(final int id) {
        admission.onChunkChanged();
        if (chunks.isLost(id)) {
            running.onChunkLost(id);
        }
    }

    /**
     * Cancels the running copy with the given number, because the server is reclaiming its slots (concurrency permits).
     */
    public void cancel(final long number) {
        running.onSlotsLost(number);
    }

    public void onGranted(final Reposition reposition) {
        final RepairJob job = RepairJob.of(reposition);
        job.onGranted(nowNs);
        admission.onGranted(job);
        reserved.add(job);
    }

    public void onNoDestination(final Reposition reposition) {
        refused.add(RepairJob.of(reposition));
    }

    public int poll(final ManagerProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        copier.onPoll(nowNs);
        running.releaseStalled(protocol, nowNs);
        return beginReserved(protocol)
                + handleRefusals(protocol)
                + reviewDue(protocol)
                + reportBlocked()
                + admission.poll(protocol, nowNs)
                + admit(protocol);
    }

    /** Returns whether the last poll has left reviews that were due. */
    boolean isBehind() {
        return pollsBehind > 0;
    }

    /**
     * Returns whether the first page of a burst of reviews is still being planned. Copies requested now would take the
     * slots from more urgent ones of that page, until they end. Later pages do not count, so that a long scan delays no
     * copy.
     */
    public boolean isPlanningFirstPage() {
        return pollsBehind > 0 && pollsBehind < JOB_WORK;
    }

    private int handleRefusals(final ManagerProtocol protocol) {
        int work = 0;
        for (; work < WORK_PER_POLL && !refused.isEmpty(); work += JOB_WORK) {
            onRefused(protocol, refused.remove());
        }
        return work;
    }

    private int reviewDue(final ManagerProtocol protocol) {
        int work = 0;
        for (Long extent; work < WORK_PER_POLL && (extent = jobs.nextReview(nowNs)) != null; ) {
            admission.onReviewed(extent);
            try {
                if (writes.isCopying(extent)) {
                    // The end of a copy or conversion causes another review.
                    running.review(extent, table);
                } else {
                    plan(protocol, jobs.getOrCreate(extent));
                }
            } catch (final TableUnavailableException ignored) {
                review(extent, nowNs + TableUnavailableException.RETRY_NS);
            }
            work += jobs.get(extent) == null ? 1 : JOB_WORK;
        }
        pollsBehind = jobs.isReviewDue(nowNs) ? Math.min(pollsBehind + 1, JOB_WORK) : 0;
        return work;
    }

    private int reportBlocked() {
        int work = 0;
        for (Long extent; work < WORK_PER_POLL && (extent = jobs.nextBlocked(nowNs)) != null; work++) {
            blockedListener.accept(extent);
        }
        return work;
    }

    /** Creates jobs for the extents whose turn in the backlog has come. */
    private int admit(final ManagerProtocol protocol) {
        int work = 0;
        while (work < WORK_PER_POLL && (admitsFromNs == null || nowNs - admitsFromNs >= 0)) {
            final RepairBacklog.Entry entry = admission.next();
            if (entry == null) {
                break;
            }
            work += JOB_WORK;
            try {
                // The end of a conversion causes another review.
                if (!writes.isCopying(entry.extent())) {
                    final RepairJob job = jobs.getOrCreate(entry.extent());
                    job.requireListingsAfter(entry.plannedAt());
                    plan(protocol, job);
                }
            } catch (final TableUnavailableException ignored) {
                // A job without a plan takes no quota, so the whole backlog would follow it.
                admitsFromNs = nowNs + TableUnavailableException.RETRY_NS;
                review(entry.extent(), admitsFromNs);
            }
        }
        return work;
    }

    private int beginReserved(final ManagerProtocol protocol) {
        int work = 0;
        // A job that must go on waiting uses up the limit, but is no progress.
        int attempts = 0;
        for (int i = reserved.size();
                i > 0 && (work + attempts < WORK_PER_POLL || isOverdue(reserved.element()));
                i--) {
            final RepairJob job = reserved.remove();
            try {
                if (copier.begin(protocol, job)) {
                    work += START_WORK;
                } else {
                    attempts += JOB_WORK;
                    reserved.add(job);
                }
            } catch (final TableUnavailableException ignored) {
                work += JOB_WORK;
                outcomes.onGivenUp(
                        protocol,
                        job,
                        TableUnavailableException.REASON,
                        nowNs + TableUnavailableException.RETRY_NS,
                        nowNs);
            }
        }
        return work;
    }

    private boolean isOverdue(final RepairJob job) {
        return nowNs - job.reservedAtNs() >= GRANT_OVERDUE_NS;
    }

    /** Brings the request of a job that is not copying up to date, or ends the job if nothing is left to do. */
    private void plan(final ManagerProtocol protocol, final RepairJob job) {
        RepairJobs.withdrawSiblings(protocol, job);
        if (!job.siblings().isEmpty()) {
            review(job.extent(), nowNs + RepairJobs.RECHECK_NS);
            return;
        }
        final RepairHistory history = job.history();
        history.expireAvoidance(nowNs);
        if (history.avoidedChunk() != 0) {
            review(job.extent(), history.avoidanceEndNs());
        }
        final Extent extent = table.extent(job.extent());
        final RepairPlan plan = extent == null ? null : planner.repair(extent, history);
        // A queued request stays, so that every failing repair gets its turn between two pauses.
        if (plan != null && history.failsRepeatedly() && job.state() != JobState.REQUESTED) {
            history.pauseUntil(pause.endNs(plan));
        }
        final boolean isBackingOff = history.isBackingOff(nowNs);
        if (isBackingOff) {
            review(job.extent(), history.backoffEndNs());
        }
        if (job.state() != JobState.WAITING) {
            if (job.plan().equals(plan) && isBackingOff == (job.state() == JobState.BACKING_OFF)) {
                return;
            }
            if (!protocol.repositions().remove(job.reposition())) {
                // The request has already been sent and cannot be withdrawn.
                review(job.extent(), nowNs + RepairJobs.RECHECK_NS);
                return;
            }
        }
        if (extent == null || plan == null) {
            admission.release(job);
            jobs.remove(job, "nothing can be repaired now");
        } else if (!admission.defer(job, plan)) {
            request(protocol, job, extent, plan, isBackingOff);
        }
    }

    private void request(
            final ManagerProtocol protocol,
            final RepairJob job,
            final Extent extent,
            final RepairPlan plan,
            final boolean isBackingOff) {
        final RepairPlan last = job.lastPlan();
        if (last != null && (last.chunk() != plan.chunk() || !last.sources().equals(plan.sources()))) {
            // Earlier listings may predate the fault that changed the plan.
            job.requireListingsAfter(listings.sequence());
        }
        final Reposition request = job.onPlanned(
                        plan, policies.policyOrNone(extent), choice.sources(extent), isBackingOff)
                .failsRepeatedly(
                        job.history().failsRepeatedly() || job.history().isOvertaken());
        if (isBackingOff) {
            protocol.repositions().postpone(request);
        } else {
            protocol.repositions().add(request);
        }
        admission.onRequested(job);
    }

    private void onRefused(final ManagerProtocol protocol, final RepairJob job) {
        jobs.reviewBlocked(job.extent(), job.history().onRefused(nowNs));
        if (writes.isCopying(job.extent())) {
            // During a rebuild in the other tier, they would be reported as waiting for space.
            RepairJobs.withdrawSiblings(protocol, job.owner());
            return;
        }
        try {
            final Extent extent = table.extent(job.extent());
            if (extent != null && jobs.isRegistered(job)) {
                reconsider(job, extent);
                queueSiblings(protocol, job, extent);
            }
        } catch (final TableUnavailableException ignored) {
            // The request will be repeated, and its next refusal leads here again.
        }
    }

    /** Plans a job without a destination again if fewer chunks need to be excluded. */
    private void reconsider(final RepairJob job, final Extent extent) {
        final int avoided = job.history().avoidedChunk();
        // If another chunk is avoided, a destination exists, and the copies to it may have failed because of their
        // source.
        final boolean avoidsOtherChunk = avoided != 0 && extent.indexOf(avoided) < 0;
        if (!avoidsOtherChunk && !choice.keptChunks(extent, false).isEmpty()) {
            job.history().allowLastResort();
        }
        if (!planner.isUpToDate(job, extent)) {
            review(job.extent(), nowNs);
        }
    }

    private void queueSiblings(final ManagerProtocol protocol, final RepairJob job, final Extent extent) {
        if (!job.siblings().isEmpty()) {
            return;
        }
        final List<RepairPlan> plans = extent.segments().stream()
                .map(segment -> planner.siblingCopy(job, extent, segment.chunk()))
                .filter(Objects::nonNull)
                .toList();
        for (int i = 0; i < plans.size(); i++) {
            // The order rotates, so that a segment whose copies keep failing does not block the others.
            final RepairPlan plan = plans.get((i + job.history().siblingFailures()) % plans.size());
            final RepairJob sibling = job.newSibling();
            job.siblings().add(sibling);
            protocol.repositions()
                    .add(sibling.onPlanned(plan, policies.policyOrNone(extent), choice.sources(extent), false));
        }
    }
}
