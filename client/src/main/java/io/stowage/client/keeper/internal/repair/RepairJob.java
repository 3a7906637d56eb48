package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.internal.copy.JobLifecycle;
import io.stowage.client.keeper.internal.copy.SourceChoice;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one repair or move. Each method whose name begins with {@code on} is one transition.
 *
 * <pre>
 *  state        holds                            is left by
 *  WAITING      nothing                          Repairs, which plans it
 *  BACKING_OFF  a postponed request              Repairs, when the delay ends or the plan changes
 *  REQUESTED    a queued request                 the server's grant; Repairs, if the plan changes
 *  RESERVED     space and slots                  RepairCopier, on the guard's verdict
 *  COPYING      these, and the extent's copy     the application's result
 *  VERIFYING    the same                         the destination's listing
 *  SAVING       the same                         the table's outcome
 *  ABANDONED    only the extent's copy           the application's result
 * </pre>
 *
 * After an attempt, the extent's own job is WAITING again, and ends when its plan finds nothing to do. Any other job
 * makes one attempt.
 */
final class RepairJob {
    /** After this many failures, which include one with another destination, a move also tries the segment's siblings. */
    private static final int MAX_ORIGINAL_FAILURES = 3;

    /** One request for a destination, with the plan and policy that it was made for. */
    private record Request(RepairPlan plan, ExtentPolicy policy, Reposition reposition) {}

    /** A call to the application, and the incarnation that the destination's daemon had when it began. */
    record Attempt(Copy copy, CopyProgress progress, long destinationIncarnation) {}

    private final long extent;
    private final RepairHistory history;
    private final JobLifecycle lifecycle = new JobLifecycle(JobStatus.Type.REPAIR);

    /** If this job copies a segment while the extent's own job has no destination, that job; otherwise null. */
    private final @Nullable RepairJob overtaken;

    /** Refreshes and drain moves of the extent's other segments, queued because this job has no destination. */
    private final List<RepairJob> siblings = new ArrayList<>();

    /** The latest request; null before the first. */
    private @Nullable Request request;

    /** The latest attempt; null before the first. */
    private @Nullable Attempt attempt;

    /** The {@link Listings#sequence} at which this job was created, its sources changed, or its last copy ended. */
    private long plannedAt;

    private long reservedAtNs;

    /** Whether a request that the latest one has replaced, without an attempt in between, had to wait for a slot. */
    private boolean hadWaitedForSlot;

    RepairJob(final long extent, final long plannedAt) {
        this(extent, plannedAt, new RepairHistory(), null);
    }

    private RepairJob(
            final long extent, final long plannedAt, final RepairHistory history, final @Nullable RepairJob overtaken) {
        this.extent = extent;
        this.plannedAt = plannedAt;
        this.history = history;
        this.overtaken = overtaken;
    }

    static RepairJob of(final Reposition reposition) {
        return (RepairJob) Objects.requireNonNull(reposition.attachment());
    }

    /** Returns a job for another segment of the extent, to run while this one has no destination. */
    RepairJob newSibling() {
        return new RepairJob(extent, plannedAt, history.forSibling(), this);
    }

    // Transitions

    /** Creates the request for a plan. {@code usable} are the chunks that may be read. */
    Reposition onPlanned(
            final RepairPlan plan, final ExtentPolicy policy, final List<Integer> usable, final boolean isBackingOff) {
        final Reposition reposition = plan.toReposition(policy)
                .readsOriginal(readsOriginal(plan, usable))
                .attach(this);
        hadWaitedForSlot = state() == JobState.REQUESTED && hasWaitedForSlot();
        request = new Request(plan, policy, reposition);
        if (isBackingOff) {
            lifecycle.transition(JobState.BACKING_OFF, history.lastFailure());
        } else {
            lifecycle.transition(JobState.REQUESTED, "it is queued for a destination and slots");
        }
        return reposition;
    }

    void onGranted(final long nowNs) {
        reservedAtNs = nowNs;
        lifecycle.transition(JobState.RESERVED, "the server has granted a destination");
    }

    void onHeldUp(final String reason) {
        lifecycle.transition(JobState.RESERVED, reason);
    }

    void onCopyStarted(final Attempt started) {
        attempt = started;
        history.onCopyStarted();
        lifecycle.transition(
                JobState.COPYING, "it is being copied to chunk " + reposition().destination());
    }

    void onCopied() {
        if (state() != JobState.ABANDONED) {
            lifecycle.transition(
                    JobState.VERIFYING, "chunk " + reposition().destination() + " must list the new segment");
        }
    }

    void onAbandoned() {
        lifecycle.transition(
                JobState.ABANDONED,
                "the copy to chunk " + reposition().destination() + " cannot succeed, but has not returned");
    }

    void onSaving() {
        lifecycle.transition(JobState.SAVING, "the outcome of its save in the table is not known");
    }

    void onAttemptEnded(final String reason) {
        lifecycle.transition(JobState.WAITING, reason);
    }

    void onEnded(final String reason) {
        lifecycle.transition(JobState.ENDED, reason);
    }

    // Queries

    long extent() {
        return extent;
    }

    JobState state() {
        return lifecycle.state();
    }

    JobStatus status() {
        if (state() == JobState.REQUESTED && reposition().refusal() != ResultCode.OK) {
            // The queue repeats a refused request by itself, and has the latest answer.
            return new JobStatus(
                    JobStatus.Type.REPAIR,
                    state(),
                    JobLifecycle.describeRefusal(
                            reposition().refusal(), reposition().reason()));
        }
        return lifecycle.status();
    }

    RepairHistory history() {
        return history;
    }

    @Nullable
    RepairJob overtaken() {
        return overtaken;
    }

    /** Returns the job that this one has overtaken, or else this one. */
    RepairJob owner() {
        return overtaken == null ? this : overtaken;
    }

    List<RepairJob> siblings() {
        return siblings;
    }

    /** Returns the plan of the latest request, or null if there has been none. */
    @Nullable
    RepairPlan lastPlan() {
        return request == null ? null : request.plan;
    }

    RepairPlan plan() {
        return Objects.requireNonNull(request).plan;
    }

    ExtentPolicy policy() {
        return Objects.requireNonNull(request).policy;
    }

    Reposition reposition() {
        return Objects.requireNonNull(request).reposition;
    }

    Attempt attempt() {
        return Objects.requireNonNull(attempt);
    }

    long plannedAt() {
        return plannedAt;
    }

    /** Makes the guard require listings that begin after this {@link Listings#sequence}. */
    void requireListingsAfter(final long sequence) {
        plannedAt = sequence;
    }

    long reservedAtNs() {
        return reservedAtNs;
    }

    /** Returns whether the latest request is a move for balance, spread or locality. */
    boolean isOptionalMove() {
        final Reposition reposition = reposition();
        return reposition.isForBalance() || reposition.isForSpread() || reposition.isForLocality();
    }

    /** Returns whether the server's limits have delayed the latest attempt. */
    boolean hasWaitedForSlot() {
        return hadWaitedForSlot || SpaceAccess.INSTANCE.hasWaitedForSlot(reposition());
    }

    boolean lacksDestination() {
        return state() == JobState.REQUESTED && reposition().lacksDestination();
    }

    /**
     * Returns whether the extent's tier has no usable destination for this repair. Waiting for a temporarily unavailable
     * chunk that would preserve the spread does not count.
     */
    boolean isBlocked(final long nowNs) {
        return history.isBlocked(lacksDestination() && reposition().reason() != Reason.SPREAD_AWAITED, nowNs);
    }

    /**
     * Returns which of the {@code usable} chunks to read, or none if they are too few. The first attempt follows the
     * server's order of preference. The concurrency slots stay on the server's choice.
     */
    List<Integer> sources(final List<Integer> usable) {
        final RepairPlan plan = plan();
        if (readsOriginal(plan, usable)) {
            return List.of(plan.chunk());
        }
        final List<Integer> ids = Stream.concat(
                        Arrays.stream(reposition().readFrom()).boxed(), plan.sources().stream())
                .distinct()
                .filter(id -> id != plan.chunk() && usable.contains(id))
                .toList();
        final int needed = plan.kind().needed();
        final int failures = history.failures();
        final int attempts = plan.isMove() && usable.contains(plan.chunk()) ? failures / 2 - 1 : failures;
        return ids.size() < needed
                ? List.of()
                : SourceChoice.order(ids, needed, attempts).subList(0, needed);
    }

    /** Returns whether this is a move that reads the segment it replaces, which may be the only undamaged one. */
    private boolean readsOriginal(final RepairPlan plan, final List<Integer> usable) {
        final int failures = history.failures();
        return plan.isMove()
                && usable.contains(plan.chunk())
                && (failures < MAX_ORIGINAL_FAILURES
                        || failures % 2 == 0
                        || usable.size() <= plan.kind().needed());
    }
}
