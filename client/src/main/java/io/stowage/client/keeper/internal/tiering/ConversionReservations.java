package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.allocation.Allocations;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.JobLifecycle;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Requests the space for a {@link ConversionJob}, and takes it from REQUESTED to RESERVED or REFUSED. */
@SuppressWarnings("doclint:missing")
public final class ConversionReservations {
    /**
     * After this many failures, a replica on the attached node is no longer requested, because that node's chunk may be
     * the cause.
     */
    private static final int MAX_LOCAL_FAILURES = 2;

    static final String LOWERS_SPREAD = "its destinations would lower the extent's spread";

    private final ConversionJobs jobs;
    private final ConversionPlanner planner;
    private final ConversionRetries retries;
    private final ConversionSpread spread;
    private final SinkCandidates candidates;
    private final ChunkMap chunks;
    private final ChunkChoice choice;
    private final Policies policies;
    private final ReportRequests reports;
    private final CallDispatcher calls;
    private final ReserveRequest request = new ReserveRequest();
    private final Map<Long, ConversionJob> inFlight = new HashMap<>();
    private long nowNs;

    public ConversionReservations(
            final ConversionJobs jobs,
            final ConversionPlanner planner,
            final ConversionRetries retries,
            final ConversionSpread spread,
            final SinkCandidates candidates,
            final ChunkMap chunks,
            final ChunkChoice choice,
            final Policies policies,
            final ReportRequests reports,
            final CallDispatcher calls) {
        this.jobs = jobs;
        this.planner = planner;
        this.retries = retries;
        this.spread = spread;
        this.candidates = candidates;
        this.chunks = chunks;
        this.choice = choice;
        this.policies = policies;
        this.reports = reports;
        this.calls = calls;
    }

    void onAdvance(final long timeNs) {
        nowNs = timeNs;
    }

    /** Sends the request. Returns false, and leaves the job WAITING, if it cannot be sent now. */
    boolean request(
            final ManagerProtocol protocol, final ConversionJob job, final Extent extent, final Purpose purpose) {
        final ConversionPlan plan = job.plan();
        final ExtentPolicy policy = policies.policy(extent);
        Allocations.describe(request, plan.isResize() ? Extents.withSegments(plan.target(), 1) : plan.target(), purpose)
                .pool(plan.pool())
                .preferZone(policy.preferredZone())
                .strictSpread(plan.isStrict())
                .forRebuild(plan.cause() == ConversionPlan.Cause.REBUILD);
        if (plan.isInPlace()) {
            plan.chunks().forEach(request::existing);
        } else if (retries.avoided(job.extent()) != 0) {
            request.exclude(retries.avoided(job.extent()));
        } else if (plan.target().dataShards() == 0 && retries.failures(job.extent()) < MAX_LOCAL_FAILURES) {
            request.localNode(policy.attachedNode());
        }
        if (plan.writesSegments()) {
            choice.unusableChunks(job.extent()).forEach(request::exclude);
        }
        final long correlationId = protocol.reserve(request, nowNs);
        if (correlationId > 0) {
            inFlight.put(correlationId, job);
            job.onRequested(policy.preferredZone());
        }
        return correlationId > 0;
    }

    public boolean awaits(final long correlationId) {
        return inFlight.containsKey(correlationId);
    }

    /**
     * Handles the reply to a request that was made under space version {@code version}. A usable grant is accepted at
     * once, because deferring it would hold up space reports while the data is copied.
     */
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        final ConversionJob job = take(correlationId);
        final AllocatedItem item = AllocatedItem.listOf(reply).getFirst();
        if (item.result() != ResultCode.OK) {
            refuse(job, item.result(), item.reason(), item.message(), item.waitingHelps());
            return ReserveAction.ABANDON;
        }
        final List<Integer> destinations = item.locations().getFirst();
        if (!destinations.stream().allMatch(chunks::containsOrRefresh)) {
            job.onRefused("a destination is not known yet");
            return ReserveAction.ABANDON;
        }
        if (lowersSpreadNeedlessly(job, destinations)) {
            job.onRefused(LOWERS_SPREAD);
            backOff(job, PolicyObstacle.SPREAD, true, LOWERS_SPREAD);
            return ReserveAction.ABANDON;
        }
        if (retries.onGranted(job.extent(), job.plan())) {
            // The scan for idle extents has skipped the least recently used ones while space was refused.
            candidates.rewind(job.plan().pool());
        }
        job.onReserved(new ConversionJob.Reservation(destinations, version));
        return ReserveAction.ACCEPT;
    }

    boolean lowersSpreadNeedlessly(final ConversionJob job, final List<Integer> destinations) {
        return !job.plan().isInPlace()
                && !planner.isUrgent(job.plan())
                && spread.isLowered(job.plan(), destinations, job.preferredZone());
    }

    public void onRefused(final long correlationId, final ResultCode result, final Reason reason) {
        refuse(
                take(correlationId),
                result,
                reason,
                ResultText.of(result, reason, 0, 0),
                Allocations.isTransient(result));
    }

    /** Gives up an attempt whose reply was lost. A space report releases whatever was reserved. */
    public void onUnknown(final long correlationId) {
        take(correlationId).onRefused("the server's reply was lost");
        reports.request();
    }

    private ConversionJob take(final long correlationId) {
        jobs.wake();
        return Objects.requireNonNull(inFlight.remove(correlationId));
    }

    private void refuse(
            final ConversionJob job,
            final ResultCode result,
            final Reason reason,
            final String message,
            final boolean isTransient) {
        final boolean isByRule = reason == Reason.SURVIVAL_DOMAIN_FULL || reason == Reason.SURVIVAL_IMPOSSIBLE;
        final String answer = JobLifecycle.describeRefusal(result, reason) + (isByRule ? ": " + message : "");
        job.onRefused(answer);
        if (isTransient) {
            reports.request();
        }
        final boolean isFirst =
                backOff(job, isByRule ? PolicyObstacle.SURVIVAL_RULE : PolicyObstacle.REFUSED, isTransient, answer);
        if (isFirst
                && !isTransient
                && result != ResultCode.NO_SPACE
                && !job.plan().isResize()) {
            calls.reportError(new StowageException(
                    "cannot convert extent " + job.extent() + " to "
                            + job.plan().target() + ": " + message,
                    result,
                    reason));
        }
    }

    /**
     * Delays the next attempt after a refusal, and returns true for the first of a series. If the request excluded a
     * chunk, which may be the cause, delays only this extent and returns false.
     */
    boolean backOff(
            final ConversionJob job, final PolicyObstacle obstacle, final boolean isTransient, final String reason) {
        if (!job.plan().isInPlace() && retries.avoided(job.extent()) != 0) {
            retries.onFailed(job.extent(), List.of(), false, reason, nowNs);
            return false;
        }
        return retries.onRefused(job.extent(), job.plan(), obstacle, isTransient, reason, nowNs);
    }
}
