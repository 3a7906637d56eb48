package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.copy.JobLifecycle;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Cause;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Lane;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Step;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Purpose;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queues the {@link ConversionJob}s, and advances each by its state, most urgent first. The extent and its policy are
 * looked up again before each step.
 */
@SuppressWarnings("doclint:missing")
public final class Conversions {
    private static final long NO_QUOTA_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String PLAN_CHANGED = "its plan has changed";

    private final ConversionJobs jobs;
    private final ConversionPlanner planner;
    private final ConversionRetries retries;
    private final ConversionSlots slots;
    private final ConversionReservations reservations;
    private final ConversionCopier copier;
    private final ReplicaCounts replicaCounts;
    private final Repairs repairs;
    private final ChunkMap chunks;
    private final Listings listings;
    private final KeeperSettings settings;
    private long stalled;
    private long nowNs;

    public Conversions(
            final ConversionJobs jobs,
            final ConversionPlanner planner,
            final ConversionRetries retries,
            final ConversionSlots slots,
            final ConversionReservations reservations,
            final ConversionCopier copier,
            final ReplicaCounts replicaCounts,
            final Repairs repairs,
            final ChunkMap chunks,
            final Listings listings,
            final KeeperSettings settings) {
        this.jobs = jobs;
        this.planner = planner;
        this.retries = retries;
        this.slots = slots;
        this.reservations = reservations;
        this.copier = copier;
        this.replicaCounts = replicaCounts;
        this.repairs = repairs;
        this.chunks = chunks;
        this.listings = listings;
        this.settings = settings;
    }

    boolean hasQueueSpace(final Lane lane) {
        return jobs.waitingIn(lane) < settings.maxConversions();
    }

    /**
     * Queues a conversion. Returns true if it was queued, or if the extent already has one queued or running. Returns
     * false if a repair, unreadable segments or a retry backoff prevent it now.
     */
    boolean offer(final Extent extent, final ConversionPlan plan, final long timeNs) {
        if (jobs.get(extent.id()) != null) {
            return true;
        }
        if (!jobs.mayConvert(extent, plan) || !retries.admit(extent.id(), plan, timeNs)) {
            return false;
        }
        jobs.add(new ConversionJob(extent.id(), plan, listings.sequence()));
        return true;
    }

    /**
     * Cancels an extent's running conversion if the extent was deleted ({@code extent} is null), its layout has changed,
     * or its policy no longer allows the new tier.
     */
    void review(final long id, final @Nullable Extent extent) {
        final ConversionJob job = jobs.get(id);
        if (job != null && job.hasCopy() && !jobs.mayBeSaved(job.plan(), extent)) {
            job.cancel();
        }
    }

    /** Cancels the running conversions that hold a slot, because the slots are no longer valid. */
    public void cancelAll() {
        jobs.all().stream().filter(ConversionJob::hasSlot).forEach(ConversionJob::cancel);
    }

    int count() {
        return jobs.all().size();
    }

    /** Requests an early call of {@link #advance}, because a waiting job may be able to proceed. */
    public void wake() {
        jobs.wake();
    }

    boolean needsAdvance() {
        return jobs.needsAdvance();
    }

    /** Describes an extent's job, or why the conversion that it needs has none yet. Returns null if it needs none. */
    public @Nullable JobStatus status(final long id, final @Nullable Extent extent, final long timeNs) {
        final ConversionJob job = jobs.get(id);
        if (job != null) {
            return job.status();
        }
        final ConversionPlan plan = extent == null ? null : planner.plan(extent);
        if (extent == null || plan == null) {
            return null;
        }
        final String delay = retries.reasonToWait(id, plan, timeNs);
        if (delay != null) {
            return new JobStatus(JobStatus.Type.CONVERSION, JobState.BACKING_OFF, delay);
        }
        final String reason = !planner.isPossible(plan)
                ? "the disks do not implement TieredDisks"
                : jobs.mayConvert(extent, plan) ? JobLifecycle.AWAITS_TURN : "the extent is degraded or being copied";
        return new JobStatus(JobStatus.Type.CONVERSION, JobState.WAITING, reason);
    }

    /** Advances each job by one step if possible, and reports the demand for slots. Returns the number that progressed. */
    int advance(final ManagerProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        jobs.onAdvancing();
        reservations.onAdvance(nowNs);
        copier.onAdvance(nowNs);
        stalled = jobs.all().stream().filter(ConversionJob::isStalled).count();
        int work = 0;
        int rebuilds = 0;
        for (final ConversionJob job : jobs.all().stream()
                .sorted(Comparator.comparing(each -> each.plan().cause()))
                .toList()) {
            work += step(protocol, job, rebuilds > 0 || repairs.isRebuilding()) ? 1 : 0;
            rebuilds += isRebuilding(job) ? 1 : 0;
        }
        protocol.rebuildingInOtherTier(rebuilds);
        slots.report(protocol);
        return work;
    }

    /** Returns whether a job is making progress on a rebuild, so that other conversions yield to it. */
    private boolean isRebuilding(final ConversionJob job) {
        return job.plan().cause() == Cause.REBUILD
                && job.hasCopy()
                && job.state() != JobState.ENDED
                && !job.isStalled()
                && retries.failures(job.extent()) == 0;
    }

    /** Returns whether the job has changed its state or was cancelled. */
    private boolean step(final ManagerProtocol protocol, final ConversionJob job, final boolean isRebuilding) {
        final JobState before = job.state();
        try {
            switch (before) {
                case WAITING -> start(protocol, job, isRebuilding);
                case REFUSED -> jobs.giveUp(protocol, job, job.status().reason(), nowNs);
                case RESERVED -> begin(protocol, job);
                case COPYING, VERIFYING, SAVING -> {
                    return job.hasCopy() && supervise(protocol, job);
                }
                // It waits for the server, or a call to the application for an earlier job has ended it.
                default -> {}
            }
        } catch (final TableUnavailableException ignored) {
            jobs.fail(protocol, job, TableUnavailableException.REASON, false, nowNs);
        }
        return job.state() != before;
    }

    private void start(final ManagerProtocol protocol, final ConversionJob job, final boolean isRebuilding) {
        final ConversionPlan plan = job.plan();
        final Extent extent = jobs.extentIfPlanValid(job);
        if (extent == null || !retries.admit(job.extent(), plan, nowNs)) {
            jobs.giveUp(protocol, job, extent == null ? PLAN_CHANGED : "an equal request was refused", nowNs);
        } else if (isRebuilding && plan.writesSegments() && !planner.isUrgent(plan)) {
            job.onHeldUp("rebuilds go first");
        } else if (jobs.active() - stalled >= settings.maxConversions()) {
            job.onHeldUp(JobLifecycle.AWAITS_TURN);
        } else if (job.acquireSlot(protocol, slots, chunks.readable(extent))) {
            reserve(protocol, job, extent);
        } else {
            awaitSlot(protocol, job);
        }
    }

    private void reserve(final ManagerProtocol protocol, final ConversionJob job, final Extent extent) {
        final Purpose purpose = job.plan().step().purpose;
        if (purpose == null) {
            job.onReserved(new ConversionJob.Reservation(job.plan().chunks(), 0));
            jobs.onStarted(job);
            jobs.wake();
        } else if (reservations.request(protocol, job, extent, purpose)) {
            jobs.onStarted(job);
        } else {
            job.releaseSlot(protocol, slots);
            job.onHeldUp("its request cannot be sent to the server now");
        }
    }

    /**
     * Normally keeps waiting. A move up that the policy requires counts as refused after 10 s in which no other move up
     * held a slot: a full PERFORMANCE tier grants no slots, so the server never gets a request to refuse.
     */
    private void awaitSlot(final ManagerProtocol protocol, final ConversionJob job) {
        final String reason = "the server has not granted a slot for it";
        final boolean lacksQuota =
                job.plan().cause() == Cause.POLICY && job.plan().step() == Step.ELEVATE && !slots.isElevating();
        if (job.noQuotaNs(lacksQuota, nowNs) < NO_QUOTA_NS) {
            job.onHeldUp(reason);
        } else {
            reservations.backOff(job, PolicyObstacle.REFUSED, false, reason);
            jobs.giveUp(protocol, job, reason, nowNs);
        }
    }

    private void begin(final ManagerProtocol protocol, final ConversionJob job) {
        final Extent extent = jobs.extentIfPlanValid(job);
        if (extent == null || !job.destinations().stream().allMatch(chunks::containsOrRefresh)) {
            jobs.giveUp(protocol, job, PLAN_CHANGED, nowNs);
        } else if (job.plan().isResize()) {
            replicaCounts.begin(protocol, job, extent, nowNs);
        } else if (reservations.lowersSpreadNeedlessly(job, job.destinations())) {
            // The urgency or the topology has changed since the space was granted.
            jobs.giveUp(protocol, job, ConversionReservations.LOWERS_SPREAD, nowNs);
        } else {
            copier.begin(protocol, job, extent);
        }
    }

    private boolean supervise(final ManagerProtocol protocol, final ConversionJob job) {
        if (job.isAbandoned()) {
            job.releaseSlot(protocol, slots);
        }
        return job.cancelIfObsolete(protocol, chunks);
    }
}
