package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.Reposition;
import io.stowage.codecs.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The plan, progress and retry state of one extent's repair or move; see {@link Repairs}. */
final class RepairJob {
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(8);

    /**
     * After this many failures a stale segment is rebuilt on another chunk. Their backoffs together outlast a daemon's
     * restart and the session timeout of a dead one.
     */
    private static final int MAX_IN_PLACE_FAILURES = 8;

    private static final int FAILURES_TO_REPORT = 5;

    /** After this many failures, which include one with another destination, a move also tries the segment's siblings. */
    private static final int MAX_ORIGINAL_FAILURES = 3;

    /**
     * How long a repair must lack a destination before it may change tier. A space report or the release of prefetched
     * placements may still free space in its own tier.
     */
    static final long BLOCKED_AFTER_NS = TimeUnit.SECONDS.toNanos(3);

    final long extent;

    @Nullable
    RepairPlan plan;

    @Nullable
    Reposition reposition;

    @Nullable
    Copy copy;

    /** For a balance, spread or locality move, the extent's policy when the move was requested. */
    ExtentPolicy policy = ExtentPolicy.NONE;

    long destinationIncarnation;
    boolean isBackingOff;
    int failures;
    long failedAtNs;
    int avoidedChunk;

    /** Refreshes and drain moves of the extent's other segments, queued because this job has no destination. */
    final List<Reposition> siblingCopies = new ArrayList<>();

    /**
     * If this job copies a segment while the repair of another segment of the extent has no destination, that waiting
     * job; otherwise null.
     */
    @Nullable
    RepairJob overtaken;

    /**
     * Whether a copy of another segment of the extent began while this job was waiting, so that balancing need not wait
     * for it.
     */
    boolean isOvertaken;

    int siblingFailures;

    /** When the server first had no destination for this job; reset to null when a copy starts. */
    @Nullable
    Long refusedSinceNs;

    /** Whether the server keeps choosing the chunk to which copies fail, which implies that it has no other. */
    boolean hasOnlyFailingDestination;

    /** Whether the server has found no destination that leaves the extent's stale and leftover segments intact. */
    boolean isLastResort;

    /** The {@link Listings#sequence} at which this job was created, its sources changed, or its last copy ended. */
    long since;

    long grantedAtNs;
    boolean isAwaitingCall;

    /** Whether the space and slots of the current attempt were released. The result of its copy is then discarded. */
    boolean isReleased;

    RepairJob(final long extent, final long since) {
        this.extent = extent;
        this.since = since;
    }

    /** Returns whether this is a move that reads the segment it replaces, which may be the only undamaged one. */
    boolean readsOriginal(final List<Integer> usable) {
        final RepairPlan planned = Objects.requireNonNull(plan);
        return planned.isMove()
                && usable.contains(planned.chunk())
                && (failures < MAX_ORIGINAL_FAILURES
                        || failures % 2 == 0
                        || usable.size() <= planned.kind().needed());
    }

    /**
     * Returns which of the {@code usable} chunks to read, or none if they are too few. The first attempt follows
     * {@code ranked}, the server's order of preference. The concurrency slots stay on the server's choice.
     */
    List<Integer> sources(final int[] ranked, final List<Integer> usable) {
        final RepairPlan planned = Objects.requireNonNull(plan);
        if (readsOriginal(usable)) {
            return List.of(planned.chunk());
        }
        final List<Integer> ids = Stream.concat(Arrays.stream(ranked).boxed(), planned.sources().stream())
                .distinct()
                .filter(id -> id != planned.chunk() && usable.contains(id))
                .toList();
        final int needed = planned.kind().needed();
        final int attempts = planned.isMove() && usable.contains(planned.chunk()) ? failures / 2 - 1 : failures;
        return ids.size() < needed
                ? List.of()
                : SourceChoice.order(ids, needed, attempts).subList(0, needed);
    }

    /** Creates the request for the job's plan. {@code usable} are the chunks that may be read. */
    Reposition request(final ExtentPolicy current, final List<Integer> usable) {
        isReleased = false;
        reposition = Objects.requireNonNull(plan)
                .toReposition(current)
                .readsOriginal(readsOriginal(usable))
                .attach(this);
        return reposition;
    }

    /** Releases the space and slots of a copy that will not be saved. */
    void release(final ExtentProtocol protocol) {
        if (!isReleased) {
            isReleased = true;
            protocol.endReposition(Objects.requireNonNull(reposition), false);
        }
    }

    void countFailure(final int destination, final int minRedundancy, final long nowNs) {
        failures++;
        failedAtNs = nowNs;
        final RepairPlan failed = Objects.requireNonNull(plan);
        final boolean mayWait = failed.action() == RepairPlan.Action.REFRESH
                && failed.redundancyLeft() >= minRedundancy
                && failures < MAX_IN_PLACE_FAILURES;
        hasOnlyFailingDestination = failures > MAX_IN_PLACE_FAILURES && destination == avoidedChunk;
        // The source may be at fault, so a single failure does not exclude the destination.
        avoidedChunk = mayWait || failures == 1 ? 0 : destination;
    }

    boolean failsRepeatedly() {
        return failures >= FAILURES_TO_REPORT;
    }

    long backoffNs() {
        return Math.min(MAX_BACKOFF_NS, MIN_BACKOFF_NS << Math.min(failures - 1, MAX_IN_PLACE_FAILURES));
    }

    /**
     * Returns whether the extent's tier has no usable destination for this repair: either the server keeps choosing a
     * chunk to which copies fail, or it has found none for {@link #BLOCKED_AFTER_NS}. Waiting for a temporarily
     * unavailable chunk that would preserve the spread does not count.
     */
    boolean isBlocked(final long nowNs) {
        final boolean isRefused =
                reposition != null && reposition.lacksDestination() && reposition.reason() != Reason.SPREAD_AWAITED;
        return hasOnlyFailingDestination
                || (isRefused && refusedSinceNs != null && nowNs - refusedSinceNs >= BLOCKED_AFTER_NS);
    }
}
