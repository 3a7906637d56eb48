package io.stowage.client.keeper;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.keeper.ConversionJob.State;
import io.stowage.client.keeper.ConversionPlan.Cause;
import io.stowage.client.keeper.ConversionPlan.Lane;
import io.stowage.client.keeper.ConversionPlan.Step;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Converts extents to another tier, space class or replica count by executing {@link ConversionPlan}s. The extent and its policy are
 * looked up again before each step.
 *
 * <pre>
 *  WAITING    takes a concurrency slot and requests space, if the step needs them
 *  REQUESTED  waits for the server to grant the space
 *  RESERVED   calls the application to convert the data
 *  RUNNING    waits for the result and its listings, saves the new layout and queues replaced segments for deletion
 * </pre>
 *
 * If a step fails, the slot and the space are released, and any new segments are queued for deletion. The ledger counts
 * both layouts from the reservation until the save. Nothing else is stored, so after a crash the table has one layout,
 * and the disk comparisons find the other.
 */
final class Conversions {
    /**
     * After this many failures, a replica on the attached node is no longer requested, because that node's chunk may be
     * the cause.
     */
    private static final int MAX_LOCAL_FAILURES = 2;

    private static final long NO_QUOTA_NS = TimeUnit.SECONDS.toNanos(10);

    /** Decides which change of tier or space class an extent needs, and receives the outcomes. */
    interface Planner {
        @Nullable
        ConversionPlan plan(Extent extent);

        /**
         * Returns whether a change of tier is urgent: it serves a rebuild, moves down from a pool in the mode FAST, or
         * drains an extent that has a segment on a failing chunk. An urgent change may reduce the extent's spread over
         * failure domains and need not wait for rebuilds.
         */
        boolean isUrgent(ConversionPlan plan);

        /** Called when the server grants space for a move between the tiers of a pool after a series of refusals. */
        void onUnblocked(int pool);

        /**
         * Called when an attempt to change an extent's tier or space class ends, whether or not it succeeded.
         *
         * @param isSaved true if the change is stored in the extent table; false if the extent is unchanged.
         */
        void onEnded(long extent, ConversionPlan plan, boolean isSaved);
    }

    private final KeeperComponents components;
    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final Repairs repairs;
    private final Planner planner;
    private final ConversionRetries retries;
    private final ConversionSlots slots;
    private final ConversionSpread spread;
    private final ReplicaCounts replicaCounts;
    private final ReserveRequest request = new ReserveRequest();
    private final Map<Long, ConversionJob> jobs = new LinkedHashMap<>();
    private final Map<Long, ConversionJob> inFlight = new HashMap<>();
    private final Map<Lane, Integer> waiting = new HashMap<>();
    private int active;
    private long stalled;
    private boolean needsAdvance;
    private long nowNs;

    Conversions(
            final KeeperComponents components,
            final Repairs repairs,
            final ConversionRetries retries,
            final Planner planner) {
        this.components = components;
        this.repairs = repairs;
        this.retries = retries;
        this.planner = planner;
        accounting = components.accounting();
        chunks = components.chunks();
        slots = new ConversionSlots(chunks::mayOwnLeases);
        spread = new ConversionSpread(chunks);
        replicaCounts = new ReplicaCounts(
                accounting,
                components.guardedTable(),
                components.permits(),
                chunks,
                components.disks(),
                components.writes(),
                components.orphans(),
                components.calls());
    }

    void attach(final ExtentProtocol protocol) {
        protocol.chunkListing().subscribe(spread);
    }

    boolean hasQueueSpace(final Lane lane) {
        return waiting.getOrDefault(lane, 0) < components.settings().maxCopies;
    }

    private boolean mayConvert(final Extent extent, final ConversionPlan plan) {
        return plan.isRepair()
                ? !repairs.isCopying(extent.id())
                        && chunks.readable(extent).size() >= extent.kind().needed()
                : repairs.isIdle(extent);
    }

    /**
     * Queues a change of an extent's tier or space class. Returns true if it was queued, or if the extent already has
     * one queued or running. Returns false if a repair, unreadable segments or a retry backoff prevent it now.
     */
    boolean offer(final Extent extent, final ConversionPlan plan, final long timeNs) {
        if (jobs.containsKey(extent.id())) {
            return true;
        }
        if (!mayConvert(extent, plan) || !retries.admit(extent.id(), plan, timeNs)) {
            return false;
        }
        jobs.put(
                extent.id(),
                new ConversionJob(extent.id(), plan, components.listings().sequence()));
        waiting.merge(plan.lane(), 1, Integer::sum);
        return true;
    }

    /**
     * Cancels an extent's running change of tier or space class if the extent was deleted ({@code extent} is null), its
     * layout has changed, or its policy no longer allows the new tier.
     */
    void review(final long id, final @Nullable Extent extent) {
        final ConversionJob job = jobs.get(id);
        if (job != null && job.conversion != null && !mayBeSaved(job.plan, extent)) {
            job.conversion.cancel();
        }
    }

    /**
     * Cancels the running conversions that hold a slot (the server's permit for a move between tiers). Called when the
     * slots are no longer valid.
     */
    void cancelAll() {
        for (final ConversionJob job : jobs.values()) {
            if (job.conversion != null && job.slot != null) {
                job.conversion.cancel();
            }
        }
    }

    int count() {
        return jobs.size();
    }

    /** Requests an early call of {@link #advance}, because a waiting job may be able to proceed. */
    void wake() {
        needsAdvance = true;
    }

    boolean needsAdvance() {
        return needsAdvance;
    }

    /**
     * Advances each pending change of an extent's tier or space class by one step if possible, most urgent first, and
     * reports the demand for concurrency slots. Returns the number of jobs that progressed or ended.
     */
    int advance(final ExtentProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        needsAdvance = false;
        stalled = jobs.values().stream().filter(ConversionJob::isStalled).count();
        int work = 0;
        int rebuilds = 0;
        for (final ConversionJob job : jobs.values().stream()
                .sorted(Comparator.comparing(each -> each.plan.cause()))
                .toList()) {
            // A call to the application for an earlier job may have ended this one.
            work += jobs.containsKey(job.extent) && step(protocol, job, rebuilds > 0 || repairs.isRebuilding()) ? 1 : 0;
            rebuilds += job.plan.cause() == Cause.REBUILD
                            && job.state == State.RUNNING
                            && !job.isStalled()
                            && retries.failures(job.extent) == 0
                    ? 1
                    : 0;
        }
        protocol.repositions().rebuildingInOtherTier(rebuilds);
        slots.report(protocol);
        return work;
    }

    private boolean step(final ExtentProtocol protocol, final ConversionJob job, final boolean isRebuilding) {
        try {
            return switch (job.state) {
                case WAITING -> start(protocol, job, isRebuilding);
                case REQUESTED, SAVING -> false;
                case REFUSED -> end(protocol, job, false);
                case RESERVED -> begin(protocol, job);
                case RUNNING -> {
                    if (Objects.requireNonNull(job.conversion).progress().isAbandoned()) {
                        releaseSlot(protocol, job);
                    }
                    yield job.cancelIfObsolete(protocol, chunks);
                }
            };
        } catch (final TableUnavailableException ignored) {
            return retryLater(protocol, job);
        }
    }

    private boolean retryLater(final ExtentProtocol protocol, final ConversionJob job) {
        retries.onFailed(job.extent, job.destinations, false, nowNs);
        return end(protocol, job, false);
    }

    /**
     * Returns the job's extent if its change of tier or space class may still proceed. Returns null if the extent was
     * deleted, would now get a different plan, is being copied or is unreadable. Unless the change itself serves as a
     * repair, also returns null if the extent is degraded or awaits a repair or drain.
     */
    private @Nullable Extent extentIfPlanValid(final ConversionJob job) {
        final Extent extent = accounting.extent(job.extent);
        return extent != null && mayConvert(extent, job.plan) && job.plan.equals(planner.plan(extent)) ? extent : null;
    }

    private boolean start(final ExtentProtocol protocol, final ConversionJob job, final boolean isRebuilding) {
        final ConversionPlan plan = job.plan;
        final Extent extent = extentIfPlanValid(job);
        if (extent == null || !retries.admit(job.extent, plan, nowNs)) {
            return end(protocol, job, false);
        }
        final boolean yields = isRebuilding && plan.writesSegments() && !planner.isUrgent(plan);
        if (yields || active - stalled >= components.settings().maxCopies) {
            return false;
        }
        final CommandKind quota = plan.step().quota;
        if (quota != null) {
            job.slot = slots.tryAcquire(protocol, quota, chunks.readable(extent));
            if (job.slot == null) {
                return awaitSlot(protocol, job);
            }
        }
        final Purpose purpose = plan.step().purpose;
        if (purpose == null) {
            job.destinations = plan.chunks();
            needsAdvance = true;
        } else if (!requestSpace(protocol, job, extent, purpose)) {
            releaseSlot(protocol, job);
            return false;
        }
        job.state = purpose == null ? State.RESERVED : State.REQUESTED;
        waiting.merge(plan.lane(), -1, Integer::sum);
        active++;
        return true;
    }

    /**
     * Handles a move between tiers that got no slot (concurrency permit). Normally it keeps waiting, and the result is
     * false. A move up that the policy requires is ended as refused, with the result true, after waiting 10 s while no
     * other move up held a slot. The reason is that a full PERFORMANCE tier grants no slots, so the server never gets a
     * request to refuse.
     */
    private boolean awaitSlot(final ExtentProtocol protocol, final ConversionJob job) {
        if (job.plan.cause() != Cause.POLICY || job.plan.step() != Step.ELEVATE || slots.isElevating()) {
            job.noQuotaSinceNs = null;
            return false;
        }
        job.noQuotaSinceNs = Objects.requireNonNullElse(job.noQuotaSinceNs, nowNs);
        if (nowNs - job.noQuotaSinceNs < NO_QUOTA_NS) {
            return false;
        }
        backOff(job, PolicyObstacle.REFUSED, false);
        return end(protocol, job, false);
    }

    private boolean requestSpace(
            final ExtentProtocol protocol, final ConversionJob job, final Extent extent, final Purpose purpose) {
        final ConversionPlan plan = job.plan;
        final ExtentPolicy policy = components.policy(extent);
        job.preferredZone = policy.preferredZone();
        Allocations.describe(request, plan.isResize() ? plan.target().withSegments(1) : plan.target(), purpose)
                .pool(plan.pool())
                .preferZone(policy.preferredZone());
        if (plan.isInPlace()) {
            plan.chunks().forEach(request::existing);
        } else if (retries.avoided(job.extent) != 0) {
            request.exclude(retries.avoided(job.extent));
        } else if (plan.target().dataShards() == 0 && retries.failures(job.extent) < MAX_LOCAL_FAILURES) {
            request.localNode(policy.attachedNode());
        }
        if (plan.writesSegments()) {
            components.unusableChunks(job.extent).forEach(request::exclude);
        }
        final long correlationId = protocol.reserve(request, nowNs);
        if (correlationId > 0) {
            inFlight.put(correlationId, job);
        }
        return correlationId > 0;
    }

    boolean awaits(final long correlationId) {
        return inFlight.containsKey(correlationId);
    }

    /**
     * Handles the server's reply to the space request for a change of tier or space class, made under space version
     * {@code version}. Returns ABANDON if it was refused, names an unknown chunk, or needlessly reduces the spread of a
     * non-urgent move. Otherwise returns ACCEPT; deferring would hold up space reports while the data is copied.
     */
    ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        final ConversionJob job = takeInFlight(correlationId);
        final AllocatedItem item = AllocatedItem.listOf(reply).getFirst();
        if (item.result() != ResultCode.OK) {
            refuse(job, item.result(), item.reason(), item.waitingHelps());
            return ReserveAction.ABANDON;
        }

        job.destinations = item.locations().getFirst();
        if (!job.destinations.stream().allMatch(chunks::containsOrRefresh)) {
            return ReserveAction.ABANDON;
        }
        if (lowersSpreadNeedlessly(job)) {
            backOff(job, PolicyObstacle.SPREAD, true);
            return ReserveAction.ABANDON;
        }
        if (retries.onGranted(job.extent, job.plan)) {
            planner.onUnblocked(job.plan.pool());
        }
        job.state = State.RESERVED;
        job.version = version;
        return ReserveAction.ACCEPT;
    }

    private boolean lowersSpreadNeedlessly(final ConversionJob job) {
        return !job.plan.isInPlace()
                && !planner.isUrgent(job.plan)
                && spread.isLowered(job.plan, job.destinations, job.preferredZone);
    }

    void onRefused(final long correlationId, final ResultCode result, final Reason reason) {
        refuse(takeInFlight(correlationId), result, reason, Allocations.isTransient(result));
    }

    /**
     * Handles a lost reply to the space request for a change of tier or space class: gives up the attempt and requests
     * a space report, which releases whatever was reserved.
     */
    void onUnknown(final long correlationId) {
        takeInFlight(correlationId);
        components.reports().request();
    }

    private ConversionJob takeInFlight(final long correlationId) {
        final ConversionJob job = Objects.requireNonNull(inFlight.remove(correlationId));
        job.state = State.REFUSED;
        needsAdvance = true;
        return job;
    }

    private void refuse(
            final ConversionJob job, final ResultCode result, final Reason reason, final boolean isTransient) {
        if (isTransient) {
            components.reports().request();
        }
        if (backOff(job, PolicyObstacle.REFUSED, isTransient)
                && !isTransient
                && result != ResultCode.NO_SPACE
                && !job.plan.isResize()) {
            components
                    .calls()
                    .reportError(new StowageException(
                            "cannot convert extent " + job.extent + " to " + job.plan.target() + ": "
                                    + ResultText.of(result, reason, 0, 0),
                            result,
                            reason));
        }
    }

    /**
     * Delays the next attempt after a change of tier or space class was refused, and returns true for the first refusal
     * of a series. If the request excluded a chunk, which may be the cause, delays only this extent and returns false.
     */
    private boolean backOff(final ConversionJob job, final PolicyObstacle obstacle, final boolean isTransient) {
        if (!job.plan.isInPlace() && retries.avoided(job.extent) != 0) {
            retries.onFailed(job.extent, List.of(), false, nowNs);
            return false;
        }
        return retries.onRefused(job.extent, job.plan, obstacle, isTransient, nowNs);
    }

    private boolean begin(final ExtentProtocol protocol, final ConversionJob job) {
        final Extent extent = extentIfPlanValid(job);
        if (extent == null || !job.destinations.stream().allMatch(chunks::containsOrRefresh)) {
            return end(protocol, job, false);
        }
        if (job.plan.isResize()) {
            return resize(protocol, job, extent);
        }
        if (lowersSpreadNeedlessly(job)) {
            // The urgency or the topology has changed since the space was granted.
            return end(protocol, job, false);
        }
        final List<Integer> sources = job.sources(components.sources(extent), retries.failures(job.extent));
        final Overwrite overwrite = job.overwrite(sources, components.disks());
        final Verdict verdict = components.permits().request(extent, overwrite);
        if (verdict instanceof Verdict.Refusal) {
            retries.onFailed(job.extent, job.destinations, true, nowNs);
            return end(protocol, job, false);
        }
        if (!(verdict instanceof Permit permit) || components.orphans().isDeleting(job.extent, job.destinations)) {
            // The slot may be gone after an outage, and a hung chunk would keep it for good.
            final boolean mayWait = chunks.isCurrent(protocol)
                    && Collections.disjoint(components.unusableChunks(job.extent), job.destinations);
            return !mayWait && retryLater(protocol, job);
        }
        if (!job.plan.isInPlace()) {
            // The generation may be in memory only. After a crash, segments newer than the table would not be deleted.
            accounting.table().saveAgain(extent);
        }

        final Conversion conversion = new Conversion(
                extent,
                job.plan.target(),
                lookUp(sources),
                lookUp(job.destinations),
                components.fencing().next());
        job.state = State.RUNNING;
        job.conversion = conversion;
        job.incarnations = job.currentIncarnations(chunks);
        components.writes().onCopyStarted(job.extent, conversion.progress());
        repairs.review(job.extent, nowNs);
        components
                .calls()
                .start(
                        ApplicationCall.CONVERT,
                        job.extent,
                        "convert extent " + job.extent + " on chunks " + job.destinations,
                        () -> components.destinations().convert(permit, conversion, conversion.progress()),
                        generation -> {
                            try {
                                store(protocol, job, generation);
                            } catch (final TableUnavailableException ignored) {
                                retryLater(protocol, job);
                            }
                        },
                        () -> fail(protocol, job));
        return true;
    }

    private boolean resize(final ExtentProtocol protocol, final ConversionJob job, final Extent extent) {
        final TableAccess.Outcome outcome = isStored -> end(protocol, job, isStored);
        if (job.plan.step() == Step.ADD_REPLICA) {
            job.state = State.SAVING;
            replicaCounts.add(job, extent, outcome);
        } else {
            final Verdict verdict = replicaCounts.judgeDrop(job, extent);
            if (verdict instanceof Verdict.Wait) {
                return false;
            }
            if (verdict instanceof Verdict.Refusal || !replicaCounts.isQuiet(protocol, extent)) {
                return end(protocol, job, false);
            }
            final int surplus = spread.surplus(extent, components.policy(extent));
            job.state = State.SAVING;
            replicaCounts.drop(protocol, job, extent, surplus, nowNs, outcome);
        }
        repairs.review(job.extent, nowNs);
        return true;
    }

    private List<Chunk> lookUp(final List<Integer> ids) {
        return ids.stream().map(id -> Objects.requireNonNull(chunks.get(id))).toList();
    }

    /**
     * Returns whether a finished change of tier or space class may be saved: the extent still exists with the layout
     * that was planned for and, if the tier changes, its policy still allows the new one. How full the tier is and how
     * long the extent was idle no longer matter.
     */
    private boolean mayBeSaved(final ConversionPlan plan, final @Nullable Extent extent) {
        return extent != null
                && plan.matches(extent)
                && (plan.isInPlace()
                        || components.policy(extent).kindIn(plan.target().tier()) != null);
    }

    private void store(final ExtentProtocol protocol, final ConversionJob job, final long generation) {
        final ConversionPlan plan = job.plan;
        final Extent extent = accounting.extent(job.extent);
        if (extent == null || !mayBeSaved(plan, extent)) {
            end(protocol, job, false);
            return;
        }
        if (!plan.isInPlace()
                && (generation < extent.generation()
                        || !chunks.isCurrent(protocol)
                        || !job.areDestinationsValid(protocol, chunks))) {
            retryLater(protocol, job);
            return;
        }
        final Extent converted = new Extent(
                job.extent,
                plan.target(),
                plan.isInPlace() ? extent.generation() : generation,
                job.destinations.stream().map(id -> new Segment(id, false)).toList());
        final boolean isReported = accounting.isReported(job.extent);
        try {
            accounting.convert(protocol, extent, converted, job.version, isStored -> {
                if (isStored) {
                    onStored(protocol, job, isReported);
                } else {
                    retryLater(protocol, job);
                }
            });
        } catch (final IOException notSaved) {
            components.calls().reportError("save extent " + job.extent, notSaved);
        }
    }

    private void onStored(final ExtentProtocol protocol, final ConversionJob job, final boolean isReported) {
        if (!isReported) {
            // No report covers the old segments yet, so only a full report can release their space. A full tier cannot
            // wait for the periodic one.
            components.reports().request();
        }
        end(protocol, job, true);
    }

    private void fail(final ExtentProtocol protocol, final ConversionJob job) {
        retries.onFailed(job.extent, job.destinations, true, nowNs);
        end(protocol, job, false);
        job.plan.chunks().forEach(repairs::markSuspect);
    }

    private boolean end(final ExtentProtocol protocol, final ConversionJob job, final boolean isSaved) {
        final ConversionPlan plan = job.plan;
        jobs.remove(job.extent);
        if (job.state == State.WAITING) {
            waiting.merge(plan.lane(), -1, Integer::sum);
        } else {
            active--;
            needsAdvance = true;
        }
        releaseSlot(protocol, job);
        if (!isSaved && job.version != 0) {
            final ExtentKind target = plan.target();
            job.destinations.forEach(chunk ->
                    protocol.removeSegments(job.version, chunk, target.spaceClass(), 1, target.segmentBytes()));
        }
        if (job.state == State.RUNNING) {
            components.writes().onCopyEnded(job.extent);
            repairs.review(job.extent, nowNs);
            if (!plan.isInPlace()) {
                components
                        .counters()
                        .onCopyEnded(
                                isSaved,
                                Objects.requireNonNull(job.conversion).isCancelled(),
                                plan.target().segments() * plan.target().segmentBytes());
                final ExtentKind unused = isSaved ? plan.from() : plan.target();
                (isSaved ? plan.chunks() : job.destinations)
                        .forEach(chunk -> components
                                .orphans()
                                .add(components.disks().segment(job.extent, unused, chunk, 0), nowNs));
            }
        }
        planner.onEnded(job.extent, plan, isSaved);
        return true;
    }

    private void releaseSlot(final ExtentProtocol protocol, final ConversionJob job) {
        if (job.slot != null) {
            slots.release(protocol, job.slot);
            job.slot = null;
        }
    }
}
