package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Lane;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds the {@link ConversionJob}s, at most one for each extent, and releases what they hold when they end. */
@SuppressWarnings("doclint:missing")
public final class ConversionJobs {
    private final ConversionPlanner planner;
    private final ConversionRetries retries;
    private final ConversionSlots slots;
    private final Repairs repairs;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final Policies policies;
    private final DiskAccess disks;
    private final OrphanCollector orphans;
    private final WriteGate writes;
    private final CounterValues counters;
    private final Map<Long, ConversionJob> byExtent = new LinkedHashMap<>();
    private final Map<Lane, Integer> waiting = new HashMap<>();
    private ConversionListener listener = (extent, plan, isSaved) -> {};
    private int active;
    private boolean needsAdvance;

    public ConversionJobs(
            final ConversionPlanner planner,
            final ConversionRetries retries,
            final ConversionSlots slots,
            final Repairs repairs,
            final TableAccess table,
            final ChunkMap chunks,
            final Policies policies,
            final DiskAccess disks,
            final OrphanCollector orphans,
            final WriteGate writes,
            final CounterValues counters) {
        this.planner = planner;
        this.retries = retries;
        this.slots = slots;
        this.repairs = repairs;
        this.table = table;
        this.chunks = chunks;
        this.policies = policies;
        this.disks = disks;
        this.orphans = orphans;
        this.writes = writes;
        this.counters = counters;
    }

    public void setListener(final ConversionListener outcomes) {
        listener = outcomes;
    }

    void add(final ConversionJob job) {
        byExtent.put(job.extent(), job);
        waiting.merge(job.plan().lane(), 1, Integer::sum);
    }

    @Nullable
    ConversionJob get(final long extent) {
        return byExtent.get(extent);
    }

    Collection<ConversionJob> all() {
        return byExtent.values();
    }

    int waitingIn(final Lane lane) {
        return waiting.getOrDefault(lane, 0);
    }

    /** Returns the number of jobs that are no longer WAITING. */
    int active() {
        return active;
    }

    /** Counts a job that has just left the state WAITING for another than ENDED. */
    void onStarted(final ConversionJob job) {
        waiting.merge(job.plan().lane(), -1, Integer::sum);
        active++;
    }

    /** Requests an early round over the jobs, because one may be able to proceed. */
    void wake() {
        needsAdvance = true;
    }

    boolean needsAdvance() {
        return needsAdvance;
    }

    void onAdvancing() {
        needsAdvance = false;
    }

    /** Returns whether the extent can be converted now: it must be intact, unless the plan itself serves as a repair. */
    boolean mayConvert(final Extent extent, final ConversionPlan plan) {
        return plan.isRepair()
                ? !writes.isCopying(extent.id())
                        && chunks.readable(extent).size() >= extent.kind().needed()
                : repairs.isIdle(extent);
    }

    /** Returns the job's extent, or null if it was deleted, cannot be converted now, or would get another plan. */
    @Nullable
    Extent extentIfPlanValid(final ConversionJob job) {
        final Extent extent = table.extent(job.extent());
        return extent != null && mayConvert(extent, job.plan()) && job.plan().equals(planner.plan(extent))
                ? extent
                : null;
    }

    /**
     * Returns whether a finished change of tier or space class may be saved: the extent still exists with the layout
     * that was planned for and, if the tier changes, its policy still allows the new one. How full the tier is and how
     * long the extent was idle no longer matter.
     */
    boolean mayBeSaved(final ConversionPlan plan, final @Nullable Extent extent) {
        return extent != null
                && plan.matches(extent)
                && (plan.isInPlace()
                        || Extents.kindIn(policies.policy(extent), plan.target().tier()) != null);
    }

    /** Ends a job without a change, and delays the next. If {@code areSuspect}, later ones avoid its destinations in turn. */
    void fail(
            final ManagerProtocol protocol,
            final ConversionJob job,
            final String reason,
            final boolean areSuspect,
            final long nowNs) {
        retries.onFailed(job.extent(), job.destinations(), areSuspect, reason, nowNs);
        end(protocol, job, false, reason, nowNs);
    }

    /** Ends a job without a change or a failure. */
    void giveUp(final ManagerProtocol protocol, final ConversionJob job, final String reason, final long nowNs) {
        end(protocol, job, false, reason, nowNs);
    }

    /** Ends a job whose result the table has stored. */
    void finish(final ManagerProtocol protocol, final ConversionJob job, final long nowNs) {
        end(protocol, job, true, "it is saved", nowNs);
    }

    private void end(
            final ManagerProtocol protocol,
            final ConversionJob job,
            final boolean isSaved,
            final String reason,
            final long nowNs) {
        final ConversionPlan plan = job.plan();
        byExtent.remove(job.extent());
        if (job.state() == JobState.WAITING) {
            waiting.merge(plan.lane(), -1, Integer::sum);
        } else {
            active--;
            wake();
        }
        job.onEnded(reason);
        job.releaseSlot(protocol, slots);
        if (!isSaved && job.version() != 0) {
            final ExtentKind target = plan.target();
            job.destinations()
                    .forEach(chunk -> protocol.removeSegments(
                            job.version(), chunk, target.spaceClass(), 1, target.segmentBytes()));
        }
        if (job.hasCopy()) {
            endCopy(job, isSaved, nowNs);
        }
        listener.onEnded(job.extent(), plan, isSaved);
    }

    /** Lets writes continue, and queues the layout that the table does not have for deletion. */
    private void endCopy(final ConversionJob job, final boolean isSaved, final long nowNs) {
        final ConversionPlan plan = job.plan();
        writes.onCopyEnded(job.extent());
        repairs.review(job.extent(), nowNs);
        if (!plan.isInPlace()) {
            counters.onCopyEnded(
                    isSaved,
                    job.isCancelled(),
                    plan.target().segments() * plan.target().segmentBytes());
            final ExtentKind unused = isSaved ? plan.from() : plan.target();
            for (final int chunk : isSaved ? plan.chunks() : job.destinations()) {
                orphans.add(disks.segment(job.extent(), unused, chunk, 0), nowNs);
            }
        }
    }
}
