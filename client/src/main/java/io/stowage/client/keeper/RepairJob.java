package io.stowage.client.keeper;

import io.stowage.client.space.Reposition;
import io.stowage.codecs.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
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

    RepairJob(final long extent) {
        this.extent = extent;
    }

    /**
     * Returns the ids of the chunks to read for a segment copy. The candidates are {@code ranked}, the server's order
     * of preference, then the other live sources. They rotate with each failure, because the server does not know of
     * read errors; the concurrency slots stay on its choice. If the segment's own chunk is a candidate, it is read
     * alone if it comes first or the others are too few. Otherwise the result is the first other candidates: one for a
     * replica, k for an erasure code.
     */
    List<Integer> sources(final Extent extent, final int[] ranked, final ChunkMap chunks) {
        final RepairPlan planned = Objects.requireNonNull(plan);
        final List<Integer> ids = new ArrayList<>(Arrays.stream(ranked).boxed().toList());
        planned.sources().stream()
                .filter(id -> chunks.isAlive(id) && !ids.contains(id))
                .forEach(ids::add);
        Collections.rotate(ids, -failures);
        final Integer moved = planned.chunk();
        // A segment that moves is either read from its own chunk or reconstructed from its siblings.
        final boolean readsOriginal = ids.contains(moved)
                && (ids.getFirst().equals(moved) || ids.size() <= extent.kind().needed());
        return readsOriginal
                ? List.of(moved)
                : ids.stream()
                        .filter(id -> !id.equals(moved))
                        .limit(extent.kind().needed())
                        .toList();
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
