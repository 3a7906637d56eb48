package io.stowage.client.keeper;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.keeper.ConversionPlan.Step;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@link ConversionPlan}s. The extent and its policy are looked up again before each step.
 *
 * <pre>
 *  WAITING --slot--&gt; ASKED --space--&gt; RESERVED --Disks.convert--&gt; RUNNING --one save--&gt; the old segments are leftovers
 *     any step that fails --&gt; the slot and the space are released, and the new segments are leftovers
 * </pre>
 *
 * The ledger counts both layouts from the reservation until the save. Nothing else is stored, so after a crash the table names one of the two, and the comparison of
 * the disks finds the other.
 */
final class Conversions {
    /** After so many failures the attached node is no longer asked for: its chunk may be what fails. */
    private static final int FAILURES_BEFORE_ELSEWHERE = 2;

    /** Decides what is converted. */
    interface Planner {
        @Nullable
        ConversionPlan plan(Extent extent);

        /** The server grants what it had refused. */
        void onUnblocked(int pool);

        /** @param isSaved false if the extent has kept its kind. */
        void onEnded(long extent, ConversionPlan plan, boolean isSaved);
    }

    private enum State {
        WAITING,
        ASKED,
        /** The reservation was refused, or its reply was lost. */
        REFUSED,
        RESERVED,
        RUNNING
    }

    private static final class Job {
        private final long extent;
        private final ConversionPlan plan;
        private State state = State.WAITING;
        private ConversionSlots.@Nullable Slot slot;

        /** Under which the ledger counts the destinations; 0: it does not. */
        private long version;

        private List<Integer> destinations = List.of();
        private List<Long> incarnations = List.of();
        private @Nullable Conversion conversion;

        private Job(final long extent, final ConversionPlan plan) {
            this.extent = extent;
            this.plan = plan;
        }
    }

    private final Parts parts;
    private final Books books;
    private final ChunkMap chunks;
    private final Repairs repairs;
    private final Planner planner;
    private final ConversionRetries retries;
    private final ConversionSlots slots;
    private final ReserveRequest request = new ReserveRequest();
    private final Map<Long, Job> jobs = new LinkedHashMap<>();
    private final Map<Long, Job> asked = new HashMap<>();
    private final int[] waiting = new int[Step.values().length];
    private int active;
    private boolean hasNews;
    private long nowNs;

    Conversions(final Parts parts, final Repairs repairs, final ConversionRetries retries, final Planner planner) {
        this.parts = parts;
        this.repairs = repairs;
        this.retries = retries;
        this.planner = planner;
        books = parts.books();
        chunks = parts.chunks();
        slots = new ConversionSlots(chunks::mayOwnLeases);
    }

    /** Each step has a queue of its own, so that one without quota holds up no other. */
    boolean hasRoom(final Step step) {
        return waiting[step.ordinal()] < parts.settings().maxCopies;
    }

    /** Queues a conversion; false if it cannot be tried now. */
    boolean offer(final Extent extent, final ConversionPlan plan, final long timeNs) {
        if (jobs.containsKey(extent.id())) {
            return true;
        }
        if (!repairs.isIdle(extent) || !retries.admit(extent.id(), plan, timeNs)) {
            return false;
        }
        jobs.put(extent.id(), new Job(extent.id(), plan));
        waiting[plan.step().ordinal()]++;
        return true;
    }

    /** Cancels a running conversion whose result would be discarded. */
    void review(final long id, final @Nullable Extent extent) {
        final Job job = jobs.get(id);
        if (job != null && job.conversion != null && !mayBeSaved(job.plan, extent)) {
            job.conversion.cancel();
        }
    }

    /** The quota slots are lost. */
    void cancelAll() {
        for (final Job job : jobs.values()) {
            if (job.conversion != null && job.slot != null) {
                job.conversion.cancel();
            }
        }
    }

    int count() {
        return jobs.size();
    }

    /** A job may be able to go on. */
    void wake() {
        hasNews = true;
    }

    boolean hasNews() {
        return hasNews;
    }

    /** Takes each job as far as it can go. */
    int advance(final ExtentProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        hasNews = false;
        int work = 0;
        for (final Job job : List.copyOf(jobs.values())) {
            final boolean hasMoved = switch (job.state) {
                case WAITING -> start(protocol, job);
                case REFUSED -> end(protocol, job, false);
                case RESERVED -> begin(protocol, job);
                case ASKED, RUNNING -> false;
            };
            work += hasMoved ? 1 : 0;
        }
        slots.report(protocol);
        return work;
    }

    /** The extent, if the job's plan still holds and no repair is pending. */
    private @Nullable Extent stillWanted(final Job job) {
        final Extent extent = books.extent(job.extent);
        return extent != null && repairs.isIdle(extent) && job.plan.equals(planner.plan(extent)) ? extent : null;
    }

    private boolean start(final ExtentProtocol protocol, final Job job) {
        final ConversionPlan plan = job.plan;
        final Extent extent = stillWanted(job);
        if (extent == null || !retries.admit(job.extent, plan, nowNs)) {
            return end(protocol, job, false);
        }
        if (active >= parts.settings().maxCopies) {
            return false;
        }
        final CommandKind quota = plan.step().quota;
        if (quota != null) {
            job.slot = slots.tryAcquire(protocol, quota, plan.chunks());
            if (job.slot == null) {
                return false;
            }
        }
        final Purpose purpose = plan.step().purpose;
        if (purpose == null) {
            job.destinations = plan.chunks();
            hasNews = true;
        } else if (!ask(protocol, job, extent, purpose)) {
            releaseSlot(protocol, job);
            return false;
        }
        job.state = purpose == null ? State.RESERVED : State.ASKED;
        waiting[plan.step().ordinal()]--;
        active++;
        return true;
    }

    private boolean ask(final ExtentProtocol protocol, final Job job, final Extent extent, final Purpose purpose) {
        final ConversionPlan plan = job.plan;
        final ExtentPolicy policy = parts.policy(extent);
        Allocations.describe(request, plan.target(), purpose).pool(plan.pool()).preferZone(policy.preferredZone());
        if (plan.isInPlace()) {
            plan.chunks().forEach(request::existing);
        } else if (retries.avoided(job.extent) != 0) {
            request.exclude(retries.avoided(job.extent));
        } else if (plan.target().dataShards() == 0 && retries.failures(job.extent) < FAILURES_BEFORE_ELSEWHERE) {
            request.localNode(policy.attachedNode());
        }
        final long correlationId = protocol.reserve(request, nowNs);
        if (correlationId > 0) {
            asked.put(correlationId, job);
        }
        return correlationId > 0;
    }

    boolean awaits(final long correlationId) {
        return asked.containsKey(correlationId);
    }

    /** Accepted at once: a deferred reply would keep its space version open for the whole conversion. */
    ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        final Job job = answered(correlationId);
        final AllocatedItem item = AllocatedItem.listOf(reply).getFirst();
        if (item.result() != ResultCode.OK) {
            refuse(job, item.result(), item.reason(), item.waitingHelps());
            return ReserveAction.ABANDON;
        }
        if (retries.onGranted(job.extent, job.plan)) {
            planner.onUnblocked(job.plan.pool());
        }
        job.state = State.RESERVED;
        job.version = version;
        job.destinations = item.locations().getFirst();
        return ReserveAction.ACCEPT;
    }

    void onRefused(final long correlationId, final ResultCode result, final Reason reason) {
        refuse(answered(correlationId), result, reason, Allocations.isPassing(result));
    }

    /** The next report releases what may have been reserved. */
    void onUnknown(final long correlationId) {
        answered(correlationId);
        parts.reports().want();
    }

    private Job answered(final long correlationId) {
        final Job job = Objects.requireNonNull(asked.remove(correlationId));
        job.state = State.REFUSED;
        hasNews = true;
        return job;
    }

    private void refuse(final Job job, final ResultCode result, final Reason reason, final boolean passes) {
        if (passes) {
            parts.reports().want();
        }
        if (!job.plan.isInPlace() && retries.avoided(job.extent) != 0) {
            retries.onFailed(job.extent, List.of(), nowNs);
        } else if (retries.onRefused(job.extent, job.plan, passes, nowNs) && !passes && result != ResultCode.NO_SPACE) {
            parts.calls()
                    .tell(new StowageException(
                            "cannot convert extent " + job.extent + " to " + job.plan.target() + ": "
                                    + ResultText.of(result, reason, 0, 0),
                            result,
                            reason));
        }
    }

    private boolean begin(final ExtentProtocol protocol, final Job job) {
        final Extent extent = stillWanted(job);
        if (extent == null || !job.destinations.stream().allMatch(chunks::require)) {
            return end(protocol, job, false);
        }
        if (parts.leftovers().isDeleting(job.extent)) {
            // A deletion that overtook the conversion would take a new segment.
            return false;
        }
        if (!job.plan.isInPlace() && !saveGeneration(extent)) {
            retries.onFailed(job.extent, List.of(), nowNs);
            return end(protocol, job, false);
        }
        final Conversion conversion =
                new Conversion(extent, job.plan.target(), lookUp(sources(job)), lookUp(job.destinations));
        job.state = State.RUNNING;
        job.conversion = conversion;
        job.incarnations = incarnations(job);
        parts.copying().add(job.extent);
        repairs.review(job.extent, nowNs);
        parts.calls()
                .start(
                        "convert extent " + job.extent + " on chunks " + job.destinations,
                        () -> parts.disks().convert(conversion),
                        generation -> store(protocol, job, generation),
                        () -> fail(protocol, job));
        return true;
    }

    /** The application may have raised it in memory only. After a crash, new segments that are newer than the table would never be deleted. */
    private boolean saveGeneration(final Extent extent) {
        try {
            books.table().save(extent);
            return true;
        } catch (final IOException notSaved) {
            parts.calls().tell("save extent " + extent.id(), notSaved);
            return false;
        }
    }

    /** The chunk with the slot comes first. It may be unreadable, so after each failure the next one does. */
    private List<Integer> sources(final Job job) {
        final List<Integer> ids = new ArrayList<>(job.plan.chunks());
        final int owner = job.slot == null ? 0 : Math.max(0, ids.indexOf(job.slot.chunk()));
        Collections.rotate(ids, -owner - retries.failures(job.extent));
        return ids;
    }

    private List<Chunk> lookUp(final List<Integer> ids) {
        return ids.stream().map(id -> Objects.requireNonNull(chunks.get(id))).toList();
    }

    private List<Long> incarnations(final Job job) {
        return job.destinations.stream().map(chunks::incarnation).toList();
    }

    /** The mode and the idle time no longer matter, but the policy must still allow the new tier. */
    private boolean mayBeSaved(final ConversionPlan plan, final @Nullable Extent extent) {
        return extent != null
                && plan.fits(extent)
                && (plan.isInPlace()
                        || parts.policy(extent).kindIn(plan.target().tier()) != null);
    }

    private void store(final ExtentProtocol protocol, final Job job, final long generation) {
        final ConversionPlan plan = job.plan;
        final Extent extent = books.extent(job.extent);
        if (extent == null || !mayBeSaved(plan, extent)) {
            end(protocol, job, false);
            return;
        }
        if (!plan.isInPlace() && (generation < extent.generation() || !areDestinationsSound(protocol, job))) {
            retries.onFailed(job.extent, List.of(), nowNs);
            end(protocol, job, false);
            return;
        }
        final Extent converted = new Extent(
                job.extent,
                plan.target(),
                plan.isInPlace() ? extent.generation() : generation,
                job.destinations.stream().map(id -> new Segment(id, false)).toList());
        final boolean isReported = books.isReported(job.extent);
        try {
            books.convert(protocol, extent, converted, job.version);
        } catch (final IOException notSaved) {
            retries.onFailed(job.extent, List.of(), nowNs);
            end(protocol, job, false);
            parts.calls().tell("save extent " + job.extent, notSaved);
            return;
        }
        if (!isReported) {
            // No delta can release the old space, and a full tier cannot wait for the regular report.
            parts.reports().want();
        }
        end(protocol, job, true);
    }

    /**
     * The comparison that follows a restart has not looked for the new segments. A node in maintenance may have been cleared to stop on the strength of the old ones.
     */
    private boolean areDestinationsSound(final ExtentProtocol protocol, final Job job) {
        return incarnations(job).equals(job.incarnations)
                && job.destinations.stream().allMatch(id -> chunks.isAlive(id) && !protocol.isInMaintenance(id));
    }

    private void fail(final ExtentProtocol protocol, final Job job) {
        retries.onFailed(job.extent, job.destinations, nowNs);
        end(protocol, job, false);
        job.plan.chunks().forEach(repairs::doubt);
    }

    private boolean end(final ExtentProtocol protocol, final Job job, final boolean isSaved) {
        final ConversionPlan plan = job.plan;
        jobs.remove(job.extent);
        if (job.state == State.WAITING) {
            waiting[plan.step().ordinal()]--;
        } else {
            active--;
            hasNews = true;
        }
        releaseSlot(protocol, job);
        if (!isSaved && job.version != 0) {
            final ExtentKind target = plan.target();
            job.destinations.forEach(chunk ->
                    protocol.removeSegments(job.version, chunk, target.spaceClass(), 1, target.segmentBytes()));
        }
        if (job.state == State.RUNNING) {
            parts.copying().remove(job.extent);
            repairs.review(job.extent, nowNs);
            if (!plan.isInPlace()) {
                final ExtentKind unused = isSaved ? plan.from() : plan.target();
                (isSaved ? plan.chunks() : job.destinations)
                        .forEach(chunk ->
                                parts.leftovers().add(parts.disks().segment(job.extent, unused, chunk, 0), nowNs));
            }
        }
        planner.onEnded(job.extent, plan, isSaved);
        return true;
    }

    private void releaseSlot(final ExtentProtocol protocol, final Job job) {
        if (job.slot != null) {
            slots.release(protocol, job.slot);
            job.slot = null;
        }
    }
}
