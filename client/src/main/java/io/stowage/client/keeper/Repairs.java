package io.stowage.client.keeper;

import io.stowage.client.keeper.RepairPlan.Avoided;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.OverwriteRules;
import io.stowage.client.keeper.internal.guard.SegmentGuard;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.MovePicker;
import io.stowage.client.space.Reposition;
import io.stowage.codecs.ApplicationCall;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Executes {@link RepairPlan}s: reserves space and slots, has the application copy the segment, and saves the result.
 * The extent may change at any time, so it is looked up again before each step. A job is planned again if its plan is
 * outdated, after its copy is saved, and, with a backoff, after a failure.
 *
 * <p>A move for balance, spread or locality becomes a job only when the server grants it a destination, so that no
 * repair waits behind it in the queue. Only the move picker retries it.
 *
 * <p>A job without a destination stays queued, and the extent's other segments are queued as well if they are stale or
 * on draining chunks. Whichever is granted first runs; an extent has only one running copy at a time.
 */
final class Repairs implements MovableSegments {
    private static final int REVIEWS_PER_POLL = 256;
    private static final long RECHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long a granted copy keeps its permit while it waits for listings. */
    private static final long MAX_HOLD_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * How long a destination is avoided after failed copies. It is then tried again, because there may be no other
     * chunk.
     */
    private static final long AVOID_DESTINATION_NS = TimeUnit.SECONDS.toNanos(20);

    private final KeeperComponents components;
    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final CallDispatcher calls;
    private final OrphanCollector orphans;

    /** Receives the id of each chunk whose disk may lack segments that the table expects. */
    private final IntConsumer suspectListener;

    private final DeadlineQueue<Long> reviews = new DeadlineQueue<>();
    private final Map<Long, RepairJob> jobs = new HashMap<>();
    private final Queue<Reposition> granted = new ArrayDeque<>();
    private final Queue<Reposition> refused = new ArrayDeque<>();

    /** The last destination of each extent whose copies fail again and again. */
    private final Map<Long, Integer> failing = new HashMap<>();

    private final RunningCopies running = new RunningCopies();
    private final DeadlineQueue<Long> blocked = new DeadlineQueue<>();
    private LongConsumer blockedListener = ignored -> {};

    private @Nullable MovePicker picker;
    private long nowNs;

    Repairs(final KeeperComponents components, final IntConsumer suspectListener) {
        this.components = components;
        this.suspectListener = suspectListener;
        accounting = components.accounting();
        chunks = components.chunks();
        calls = components.calls();
        orphans = components.orphans();
    }

    /**
     * Returns whether an extent has no running or queued copy, no running change of tier or space class and no save
     * with an unknown outcome, and all its segments are up to date on live chunks that are not being drained.
     */
    boolean isIdle(final Extent extent) {
        return !jobs.containsKey(extent.id()) && !isCopying(extent.id()) && RepairPlan.isIntact(extent, chunks);
    }

    /**
     * Sets the listener that receives the id of each extent whose repair may {@link #blockedPlan lack a destination} in
     * its tier.
     */
    void setBlockedListener(final LongConsumer listener) {
        blockedListener = listener;
    }

    /**
     * Returns the plan of an extent's pending repair or drain move if it is up to date and
     * {@link RepairJob#isBlocked persistently lacks a usable destination} in the extent's tier; otherwise null.
     */
    @Nullable
    RepairPlan blockedPlan(final Extent extent) {
        final RepairJob job = jobs.get(extent.id());
        return job != null && job.isBlocked(nowNs) && Objects.equals(planRepair(extent, job), job.plan)
                ? job.plan
                : null;
    }

    boolean isRebuilding() {
        return running.isRebuilding(nowNs);
    }

    void onChunkChanged(final int id) {
        if (chunks.isLost(id)) {
            running.onChunkLost(id);
        }
    }

    private @Nullable RepairPlan planRepair(final Extent extent, final RepairJob job) {
        return RepairPlan.of(
                extent,
                chunks,
                avoided(extent, job.avoidedChunk, job.isLastResort),
                components.settings().minRedundancy);
    }

    private Avoided avoided(final Extent extent, final int failingChunk, final boolean isLastResort) {
        final List<Integer> excluded = new ArrayList<>(components.keptChunks(extent, isLastResort));
        excluded.addAll(components.unusableChunks(extent.id()));
        if (components.listings().strays(extent.id()).stream()
                .anyMatch(stray -> stray.disk() == failingChunk && stray.isUnwritable())) {
            // Otherwise it remains the last choice, and no other stale segment gets its turn.
            excluded.add(failingChunk);
        }
        return new Avoided(failingChunk, excluded);
    }

    private RepairJob newJob(final long extent) {
        return new RepairJob(extent, components.listings().sequence());
    }

    /** Returns the extents in which a segment was recently overwritten although the others had no redundancy. */
    Set<Long> unprotected() {
        return running.unprotected(nowNs);
    }

    /**
     * Schedules a check of whether an extent needs a repair, and withdraws its queued balance, spread or locality move.
     * Called when the extent or one of its chunks changes.
     */
    void review(final long extent, final long atNs) {
        reviews.add(extent, atNs);
        if (picker != null) {
            picker.withdraw(extent);
        }
    }

    /** Requests a comparison of a chunk's disk with the table, because a read from it may have failed. */
    void markSuspect(final int chunk) {
        suspectListener.accept(chunk);
    }

    void pickMoves(final ExtentProtocol protocol) {
        picker = protocol.balance(this);
    }

    @Override
    public long[] extentsOn(final int chunk) {
        final LongStream.Builder ids = LongStream.builder();
        pagesOn(chunk).forEachRemaining(page -> Arrays.stream(page).forEach(ids));
        return ids.build().toArray();
    }

    @Override
    public Iterator<long[]> pagesOn(final int chunk) {
        return accounting.pagesForBalance(chunk);
    }

    @Override
    public @Nullable Reposition move(final long id, final int chunk) {
        try {
            return describeMove(id, chunk);
        } catch (final TableUnavailableException ignored) {
            return null;
        }
    }

    private @Nullable Reposition describeMove(final long id, final int chunk) {
        final Extent extent = accounting.extent(id);
        final RepairPlan plan = extent == null || isCopying(id) ? null : planForBalance(extent, chunk);
        if (extent == null || plan == null) {
            return null;
        }
        final RepairJob job = newJob(id);
        job.plan = plan;
        job.policy = components.policy(extent);
        return job.request(job.policy, components.sources(extent));
    }

    private @Nullable RepairPlan planForBalance(final Extent extent, final int chunk) {
        if (!jobs.containsKey(extent.id())) {
            return RepairPlan.forBalance(extent, chunks, chunk, avoided(extent, 0, false));
        }
        final RepairPlan waiting = planWithoutDestination(extent);
        return waiting == null
                ? null
                : waiting.siblingMove(RepairPlan.Action.BALANCE, extent, chunks, chunk, avoided(extent, 0, false));
    }

    private @Nullable RepairPlan planSiblingCopy(final RepairJob job, final Extent extent, final int chunk) {
        final RepairPlan waiting = planWithoutDestination(extent);
        return waiting == null
                ? null
                : waiting.siblingCopy(extent, chunks, chunk, avoided(extent, job.avoidedChunk, job.isLastResort));
    }

    /** Returns the plan of an extent's queued job if it is up to date and has no destination; otherwise null. */
    private @Nullable RepairPlan planWithoutDestination(final Extent extent) {
        final RepairJob job = jobs.get(extent.id());
        if (job == null || job.reposition == null || !job.reposition.lacksDestination() || isCopying(extent.id())) {
            return null;
        }
        return Objects.equals(planRepair(extent, job), job.plan) ? job.plan : null;
    }

    void onNoDestination(final Reposition reposition) {
        refused.add(reposition);
    }

    private void onRefused(final ExtentProtocol protocol, final RepairJob job) {
        job.refusedSinceNs = Objects.requireNonNullElse(job.refusedSinceNs, nowNs);
        blocked.add(job.extent, job.refusedSinceNs + RepairJob.BLOCKED_AFTER_NS);
        if (isCopying(job.extent)) {
            // During a rebuild in the other tier, they would be reported as waiting for space.
            withdrawSiblingCopies(protocol, Objects.requireNonNullElse(job.overtaken, job));
            return;
        }
        try {
            reconsider(job);
            queueSiblingCopies(protocol, job);
        } catch (final TableUnavailableException ignored) {
            // The request will be repeated, and its next refusal leads here again.
        }
    }

    /** Plans a job without a destination again if fewer chunks need to be excluded. */
    private void reconsider(final RepairJob job) {
        final Extent extent = accounting.extent(job.extent);
        if (extent != null && job.equals(jobs.get(job.extent))) {
            // If another chunk is avoided, a destination exists, and the copies to it may have failed because of their
            // source.
            job.isLastResort |= (job.avoidedChunk == 0 || extent.indexOf(job.avoidedChunk) >= 0)
                    && !components.keptChunks(extent, false).isEmpty();
            if (!Objects.equals(planRepair(extent, job), job.plan)) {
                review(job.extent, nowNs);
            }
        }
    }

    private void queueSiblingCopies(final ExtentProtocol protocol, final RepairJob job) {
        final Extent extent = accounting.extent(job.extent);
        if (extent == null || job.overtaken != null || !job.siblingCopies.isEmpty()) {
            return;
        }
        final List<RepairPlan> plans = extent.segments().stream()
                .map(segment -> planSiblingCopy(job, extent, segment.chunk()))
                .filter(Objects::nonNull)
                .toList();
        for (int i = 0; i < plans.size(); i++) {
            final RepairJob sibling = new RepairJob(job.extent, job.since);
            sibling.isLastResort = job.isLastResort;
            sibling.overtaken = job;
            sibling.failures = job.siblingFailures;
            // The order rotates, so that a segment whose copies keep failing does not block the others.
            sibling.plan = plans.get((i + job.siblingFailures) % plans.size());
            final Reposition request = sibling.request(components.policyOrNone(extent), components.sources(extent));
            job.siblingCopies.add(request);
            protocol.repositions().add(request);
        }
    }

    /**
     * Removes from the queue the copies of the extent's other segments that were added while this job had no
     * destination. One whose request has been sent stays until a later review.
     */
    private void withdrawSiblingCopies(final ExtentProtocol protocol, final RepairJob job) {
        job.siblingCopies.removeIf(
                copy -> jobOf(copy).reposition == null || protocol.repositions().remove(copy));
    }

    private static RepairJob jobOf(final Reposition reposition) {
        return (RepairJob) Objects.requireNonNull(reposition.attachment());
    }

    void onGranted(final Reposition reposition) {
        jobOf(reposition).grantedAtNs = nowNs;
        granted.add(reposition);
    }

    /**
     * Cancels the running copy with the given number, because the server is reclaiming its slots (concurrency permits).
     */
    void cancel(final long number) {
        running.onSlotsLost(number);
    }

    boolean isCopying(final long extent) {
        return components.writes().isCopying(extent);
    }

    /**
     * Returns the extents whose segment copy is running, queued or waiting for a retry. A balance, spread or
     * locality move counts only once it has started.
     */
    Set<Long> extents() {
        return jobs.keySet();
    }

    /**
     * Returns the number of extents whose repair or drain copy has failed at least five times in a row, by the
     * destination chunk of the last failed attempt.
     */
    Map<Integer, Long> failing() {
        return failing.values().stream().collect(Collectors.groupingBy(chunk -> chunk, Collectors.counting()));
    }

    int poll(final ExtentProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        running.releaseStalled(protocol, components.settings().maxCopies);
        int work = 0;
        for (int i = granted.size(); i > 0; i--) {
            final Reposition next = granted.remove();
            try {
                if (begin(protocol, next)) {
                    work++;
                } else {
                    granted.add(next);
                }
            } catch (final TableUnavailableException ignored) {
                protocol.endReposition(next, false);
                end(jobOf(next), nowNs + TableUnavailableException.RETRY_NS);
            }
        }
        for (Reposition next; (next = refused.poll()) != null; ) {
            onRefused(protocol, jobOf(next));
        }
        for (Long extent; work < REVIEWS_PER_POLL && (extent = reviews.pollDue(nowNs)) != null; work++) {
            try {
                if (isCopying(extent)) {
                    // The end of a copy or conversion causes another review.
                    running.review(extent, accounting);
                } else {
                    plan(protocol, jobs.computeIfAbsent(extent, this::newJob));
                }
            } catch (final TableUnavailableException ignored) {
                review(extent, nowNs + TableUnavailableException.RETRY_NS);
            }
        }
        for (Long extent; work < 2 * REVIEWS_PER_POLL && (extent = blocked.pollDue(nowNs)) != null; work++) {
            blockedListener.accept(extent);
        }
        return work;
    }

    private void plan(final ExtentProtocol protocol, final RepairJob job) {
        withdrawSiblingCopies(protocol, job);
        if (!job.siblingCopies.isEmpty()) {
            review(job.extent, nowNs + RECHECK_NS);
            return;
        }
        final long sinceNs = nowNs - job.failedAtNs;
        final boolean isBackingOff = job.failures > 0 && sinceNs < job.backoffNs();
        if (isBackingOff) {
            review(job.extent, job.failedAtNs + job.backoffNs());
        }
        if (job.avoidedChunk != 0 && sinceNs < AVOID_DESTINATION_NS) {
            review(job.extent, job.failedAtNs + AVOID_DESTINATION_NS);
        } else {
            job.avoidedChunk = 0;
        }
        final Extent extent = accounting.extent(job.extent);
        final RepairPlan plan = extent == null ? null : planRepair(extent, job);
        if (job.reposition != null) {
            if (Objects.equals(plan, job.plan) && isBackingOff == job.isBackingOff) {
                return;
            }
            if (!protocol.repositions().remove(job.reposition)) {
                // The request has already been sent and cannot be withdrawn.
                review(job.extent, nowNs + RECHECK_NS);
                return;
            }
        }
        if (extent == null || plan == null) {
            jobs.remove(job.extent);
            failing.remove(job.extent);
            return;
        }
        if (job.plan != null
                && (job.plan.chunk() != plan.chunk() || !job.plan.sources().equals(plan.sources()))) {
            // Earlier listings may predate the fault that changed the plan.
            job.since = components.listings().sequence();
        }
        job.plan = plan;
        final Reposition request = job.request(components.policyOrNone(extent), components.sources(extent))
                .failsRepeatedly(job.failsRepeatedly() || job.isOvertaken);
        job.isBackingOff = isBackingOff;
        if (isBackingOff) {
            protocol.repositions().postpone(request);
        } else {
            protocol.repositions().add(request);
        }
    }

    /**
     * Starts a segment copy for which the server has reserved a destination, or releases that reservation if the plan
     * is outdated or the destination is unknown; returns true in both cases. Returns false, to be called again, while it
     * waits for the {@link SegmentGuard} or for a deletion at the destination.
     */
    private boolean begin(final ExtentProtocol protocol, final Reposition reposition) {
        final RepairJob job = jobOf(reposition);
        final Extent extent = accounting.extent(job.extent);
        final RepairPlan plan = extent == null || isCopying(job.extent) ? null : planAgain(job, reposition, extent);
        if (extent == null
                || plan == null
                || !plan.equals(job.plan)
                || nowNs - job.grantedAtNs > MAX_HOLD_NS
                || !chunks.isCurrent(protocol)
                || !chunks.containsOrRefresh(reposition.destination())) {
            protocol.endReposition(reposition, false);
            end(job, nowNs + RECHECK_NS);
            return true;
        }
        final int destination = reposition.destination();
        final List<Integer> sources = job.sources(reposition.readFrom(), components.sources(extent));
        final Overwrite overwrite = new Overwrite(
                sources,
                List.of(new Place(destination, components.disks().tierOf(extent.kind()))),
                job.since,
                job.isLastResort);
        final Verdict verdict = components.permits().request(extent, overwrite);
        if (verdict instanceof Verdict.Refusal refusal) {
            calls.reportThrottled(
                    "copy a segment of extent " + job.extent + " to chunk " + destination,
                    new IllegalStateException(refusal.rule().text()));
            endAsFailed(protocol, job, reposition);
            return true;
        }
        if (!(verdict instanceof Permit permit) || orphans.isDeleting(job.extent, List.of(destination))) {
            return false;
        }
        if (OverwriteRules.isUnprotected(components.evidence().collect(extent), overwrite)) {
            running.onUnprotected(job.extent, nowNs);
        }
        final Copy copy = new Copy(
                extent,
                plan.index(),
                sources.stream().map(this::chunk).toList(),
                chunk(destination),
                components.fencing().next());
        job.isAwaitingCall = true;
        job.copy = copy;
        job.refusedSinceNs = null;
        job.destinationIncarnation = chunks.incarnation(reposition.destination());
        final RepairJob waiting = jobs.putIfAbsent(job.extent, job);
        if (waiting != null) {
            waiting.isOvertaken = !waiting.equals(job);
            withdrawSiblingCopies(protocol, waiting);
        }
        components.writes().onCopyStarted(job.extent, copy.progress());
        running.add(job, reposition.number(), copy, plan);
        calls.start(
                ApplicationCall.COPY,
                reposition.destination(),
                "copy a segment of extent " + job.extent + " to chunk " + reposition.destination(),
                () -> components.destinations().copy(permit, copy, copy.progress()),
                generation -> store(protocol, job, reposition, copy, generation),
                () -> fail(protocol, job, reposition, copy));
        return true;
    }

    private @Nullable RepairPlan planAgain(final RepairJob job, final Reposition reposition, final Extent extent) {
        final int chunk = Objects.requireNonNull(job.plan).chunk();
        if (isOptionalMove(reposition)) {
            // The server granted the move for the node and zone that the policy had at the time of the request.
            final ExtentPolicy policy = components.policy(extent);
            return policy.attachedNode() == job.policy.attachedNode()
                            && policy.preferredZone() == job.policy.preferredZone()
                    ? planForBalance(extent, chunk)
                    : null;
        }
        return job.overtaken == null ? planRepair(extent, job) : planSiblingCopy(job.overtaken, extent, chunk);
    }

    private void store(
            final ExtentProtocol protocol,
            final RepairJob job,
            final Reposition reposition,
            final Copy copy,
            final long generation) {
        job.isAwaitingCall = false;
        final Extent extent;
        try {
            extent = accounting.extent(job.extent);
        } catch (final TableUnavailableException ignored) {
            fail(protocol, job, reposition, copy);
            return;
        }
        if (extent == null
                || job.isReleased
                || generation < extent.generation()
                // The disk comparison after the destination's restart did not check this segment.
                || chunks.incarnation(reposition.destination()) != job.destinationIncarnation
                || !copy.sources().stream().allMatch(source -> extent.isCurrentOn(source.id()))) {
            fail(protocol, job, reposition, copy);
            return;
        }
        final int replaced = Objects.requireNonNull(job.plan).chunk();
        // The chunk of a segment that is being rebuilt may have come back.
        final boolean replacesCopy = job.plan.isMove() || (extent.isCurrentOn(replaced) && chunks.isAlive(replaced));
        if (replacesCopy
                && (!chunks.isCurrent(protocol)
                        || protocol.isInMaintenance(reposition.destination())
                        || !chunks.isAlive(reposition.destination()))) {
            // The destination may have failed, or its node may have been cleared to stop on the basis of the segment
            // that this copy would replace.
            protocol.endReposition(reposition, false);
            end(job, nowNs);
            orphans.add(segment(copy, reposition.destination()), nowNs);
            return;
        }
        // Unlike a replica, a shard with an unfinished write cannot refresh its siblings, so its generation must not
        // make them stale.
        final long savedGeneration = extent.kind().dataShards() == 0 ? generation : extent.generation();
        try {
            accounting.replace(protocol, extent, copy.index(), savedGeneration, reposition, isStored -> {
                if (isStored) {
                    onStored(job, extent, copy);
                } else {
                    fail(protocol, job, reposition, copy);
                }
            });
        } catch (final IOException notSaved) {
            calls.reportError("save extent " + job.extent, notSaved);
        }
    }

    private void onStored(final RepairJob job, final Extent extent, final Copy copy) {
        job.isLastResort = false;
        job.failures = 0;
        job.hasOnlyFailingDestination = false;
        failing.remove(job.extent);
        job.avoidedChunk = 0;
        end(job, nowNs, true);
        final DiskSegment oldSegment =
                segment(copy, extent.segments().get(copy.index()).chunk());
        if (Objects.requireNonNull(job.plan).isMove()) {
            orphans.onMoved(oldSegment, extent);
        }
        orphans.add(oldSegment, nowNs);
    }

    private void fail(
            final ExtentProtocol protocol, final RepairJob job, final Reposition reposition, final Copy copy) {
        endAsFailed(protocol, job, reposition);
        orphans.add(segment(copy, reposition.destination()), nowNs);
        if (copy.extent().indexOf(reposition.destination()) >= 0) {
            markSuspect(reposition.destination());
            components
                    .listings()
                    .onCopyFailed(
                            segment(copy, reposition.destination()),
                            copy.progress().hasFailedToCreate());
        }
        copy.sources().forEach(source -> markSuspect(source.id()));
    }

    private void endAsFailed(final ExtentProtocol protocol, final RepairJob job, final Reposition reposition) {
        job.release(protocol);
        Objects.requireNonNullElse(job.overtaken, job).isLastResort = false;
        if (job.overtaken != null) {
            job.overtaken.siblingFailures++;
        } else if (!isOptionalMove(reposition)) {
            job.countFailure(reposition.destination(), components.settings().minRedundancy, nowNs);
            if (job.failsRepeatedly()) {
                failing.put(job.extent, reposition.destination());
                blocked.add(job.extent, nowNs + RECHECK_NS);
            }
        }
        end(job, nowNs);
    }

    private static boolean isOptionalMove(final Reposition reposition) {
        return reposition.isForBalance() || reposition.isForSpread() || reposition.isForLocality();
    }

    private void end(final RepairJob job, final long reviewAtNs) {
        end(job, reviewAtNs, false);
    }

    private void end(final RepairJob job, final long reviewAtNs, final boolean isSaved) {
        if (job.copy != null) {
            components
                    .counters()
                    .onCopyEnded(
                            isSaved,
                            job.copy.isCancelled(),
                            job.copy.extent().kind().segmentBytes());
            running.remove(job.extent, nowNs);
            job.since = components.listings().sequence();
            components.writes().onCopyEnded(job.extent);
        }
        job.copy = null;
        job.reposition = null;
        review(job.extent, reviewAtNs);
    }

    private DiskSegment segment(final Copy copy, final int chunk) {
        return components.disks().segment(copy.extent().id(), copy.extent().kind(), chunk, 0);
    }

    private Chunk chunk(final int id) {
        return Objects.requireNonNull(chunks.get(id));
    }
}
