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

/** The state of one extent in {@link Repairs}. */
final class RepairJob {
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(8);

    /** The pauses of so many failures outlast a daemon's restart, and the time after which a dead one counts as silent. */
    private static final int FAILURES_BEFORE_ELSEWHERE = 8;

    private static final int FAILURES_TO_TELL = 5;

    /** Before a repair may leave its tier: a report, or the release of a stock, may still make space there. */
    static final long BLOCKED_AFTER_NS = TimeUnit.SECONDS.toNanos(3);

    final long extent;

    @Nullable
    RepairPlan plan;

    @Nullable
    Reposition reposition;

    @Nullable
    Copy copy;

    /** Of a picked move, the policy that it was asked for with. */
    ExtentPolicy policy = ExtentPolicy.NONE;

    long destinationIncarnation;
    boolean isPaused;
    int failures;
    long failedAtNs;
    int avoided;

    /** Moves off leaving chunks that were queued because this job has no destination. */
    final List<Reposition> beside = new ArrayList<>();

    /** Of such a move, the job that it overtakes. */
    @Nullable
    RepairJob overtaken;

    /** A move has overtaken this job, so balance need not wait for it. */
    boolean isOvertaken;

    int failuresBeside;

    /** Since when the server has had no destination for it; null after a grant. */
    @Nullable
    Long refusedSinceNs;

    /** The server keeps choosing the chunk to which copies fail, so it has no other. */
    boolean hasOnlyFailingDestination;

    RepairJob(final long extent) {
        this.extent = extent;
    }

    /**
     * Those that the server chose. It does not know that a source cannot be read, and would choose it for ever: so after each failure the others take their turn, though
     * the slots stay where it put them.
     */
    List<Integer> sources(final Extent extent, final int[] ranked, final ChunkMap chunks) {
        final RepairPlan planned = Objects.requireNonNull(plan);
        final List<Integer> ids = new ArrayList<>(Arrays.stream(ranked).boxed().toList());
        planned.sources().stream()
                .filter(id -> chunks.isAlive(id) && !ids.contains(id))
                .forEach(ids::add);
        Collections.rotate(ids, -failures);
        final Integer moved = planned.chunk();
        // A segment that moves is read where it stands, or made of the others.
        final boolean isThere = ids.contains(moved)
                && (ids.getFirst().equals(moved) || ids.size() <= extent.kind().needed());
        return isThere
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
        final boolean mayWait = failed.action() == RepairPlan.Action.RENEW
                && failed.redundancyLeft() >= minRedundancy
                && failures < FAILURES_BEFORE_ELSEWHERE;
        hasOnlyFailingDestination = failures > FAILURES_BEFORE_ELSEWHERE && destination == avoided;
        // It may as well be the source that fails, so one failure is not held against a destination.
        avoided = mayWait || failures == 1 ? 0 : destination;
    }

    boolean failsRepeatedly() {
        return failures >= FAILURES_TO_TELL;
    }

    long pauseNs() {
        return Math.min(LONGEST_PAUSE_NS, FIRST_PAUSE_NS << Math.min(failures - 1, FAILURES_BEFORE_ELSEWHERE));
    }

    /** Whether its tier has no usable destination. A drain that waits for a chunk in maintenance has one. */
    boolean isBlocked(final long nowNs) {
        final boolean isRefused =
                reposition != null && reposition.lacksDestination() && reposition.reason() != Reason.SPREAD_AWAITED;
        return hasOnlyFailingDestination
                || (isRefused && refusedSinceNs != null && nowNs - refusedSinceNs >= BLOCKED_AFTER_NS);
    }
}
