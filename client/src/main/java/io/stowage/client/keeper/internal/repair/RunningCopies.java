package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the segment copies in progress. Cancels a copy that can no longer succeed, and cancels a move that would delay
 * a repair of its extent.
 */
@SuppressWarnings("doclint:missing")
public final class RunningCopies {
    /**
     * How long rebuilding still counts as active after a rebuild ends. This bridges the gap until the next one is
     * granted.
     */
    private static final long REBUILD_GAP_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long an overwrite without redundancy is reported, so that a short one is seen. */
    private static final long UNPROTECTED_NS = TimeUnit.MINUTES.toNanos(1);

    /** A copy stalls after many seconds, so only a few are checked in each interval, in turn. */
    private static final int CHECKS_PER_INTERVAL = 64;

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long MIN_HANG_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int HANG_FACTOR = 4;

    /** How an attempt has ended. One that is given up does not blame its chunks. */
    enum Outcome {
        SAVED,
        FAILED,
        GIVEN_UP
    }

    /**
     * A segment copy in progress.
     *
     * @param isRebuild whether it is a rebuild on another chunk, for which non-urgent moves between tiers wait; false
     *     for one that keeps failing.
     */
    private record Running(RepairJob job, boolean isRebuild, CopyPace.Start start) {
        Copy copy() {
            return job.attempt().copy();
        }

        CopyProgress progress() {
            return job.attempt().progress();
        }

        boolean isMove() {
            return job.plan().isMove();
        }
    }

    /** The copy that has waited longest for a check comes first. */
    private final SequencedMap<Long, Running> byExtent = new LinkedHashMap<>();

    /** The extents whose copy did not count towards the limit at its last check. */
    private final LongHashSet stalled = new LongHashSet();

    /** When the latest copy began that overwrote a segment although the extent had no redundancy, by extent. */
    private final Map<Long, Long> unprotected = new LinkedHashMap<>();

    private final CopyPace pace;
    private @Nullable Long rebuiltAtNs;
    private @Nullable Long checkedAtNs;

    /** The longest that a successful copy has taken; negative before the first. */
    private long longestNs = -1;

    public RunningCopies(final CopyPace pace) {
        this.pace = pace;
    }

    void add(final RepairJob job, final long nowNs) {
        final boolean isRebuild = job.plan().action() == RepairPlan.Action.REBUILD
                && !job.history().failsRepeatedly();
        byExtent.put(job.extent(), new Running(job, isRebuild, pace.onStarted(nowNs)));
    }

    @Nullable
    RepairJob jobOf(final long extent) {
        final Running running = byExtent.get(extent);
        return running == null ? null : running.job;
    }

    /** Returns whether the keeper's own limit keeps queued copies from being requested. */
    boolean holdsBackOthers(final ManagerProtocol protocol) {
        return byExtent.size() >= pace.limit() && protocol.repositions().size() > 0;
    }

    void onUnprotected(final long extent, final long nowNs) {
        unprotected.put(extent, nowNs);
    }

    Set<Long> unprotected(final long nowNs) {
        unprotected
                .entrySet()
                .removeIf(each -> nowNs - each.getValue() >= UNPROTECTED_NS && !byExtent.containsKey(each.getKey()));
        return unprotected.keySet();
    }

    /**
     * Keeps copies that hang from delaying other extents: they do not count towards the limit, and cancelled ones
     * also lose their space and slots. Their own extents stay blocked, because the calls may still write.
     */
    void releaseStalled(final ManagerProtocol protocol, final long nowNs) {
        if (!byExtent.isEmpty() && (checkedAtNs == null || nowNs - checkedAtNs >= CHECK_INTERVAL_NS)) {
            checkedAtNs = nowNs;
            checkNext(protocol);
        }
        final long limit = (long) pace.limit() + stalled.size();
        protocol.repositions().maxRunning((int) Math.min(limit, Integer.MAX_VALUE));
        protocol.adaptsMaxRunning(!pace.isAtMaximum());
    }

    private void checkNext(final ManagerProtocol protocol) {
        for (int i = Math.min(byExtent.size(), CHECKS_PER_INTERVAL); i > 0; i--) {
            final Running each =
                    Objects.requireNonNull(byExtent.pollFirstEntry()).getValue();
            byExtent.put(each.job.extent(), each);
            final RepairJob job = each.job;
            final boolean awaitsCall = job.state() == JobState.COPYING || job.state() == JobState.VERIFYING;
            if (awaitsCall && each.progress().isAbandoned()) {
                job.onAbandoned();
                protocol.endReposition(job.reposition(), false);
            }
            if (job.state() != JobState.ABANDONED && seemsToHang(each.progress())) {
                stalled.add(job.extent());
            } else {
                stalled.remove(job.extent());
            }
        }
    }

    /** A copy without steps shows no progress, but it can be compared with those that have finished. */
    private boolean seemsToHang(final CopyProgress progress) {
        return progress.isStalled()
                || (longestNs >= 0 && progress.idleNs() >= Math.max(MIN_HANG_NS, HANG_FACTOR * longestNs));
    }

    void remove(final long extent, final Outcome outcome, final long nowNs) {
        final Running ended = Objects.requireNonNull(byExtent.remove(extent));
        stalled.remove(extent);
        if (outcome == Outcome.SAVED) {
            longestNs = Math.max(longestNs, nowNs - ended.start.atNs());
        }
        if (ended.isRebuild) {
            rebuiltAtNs = nowNs;
        }
        final boolean isObsolete =
                ended.progress().isCancelled() && !ended.progress().isStalled();
        if (outcome == Outcome.GIVEN_UP || isObsolete) {
            pace.onCancelled(nowNs);
        } else {
            pace.onEnded(
                    ended.start,
                    outcome == Outcome.SAVED,
                    ended.job.plan().kind().segmentBytes(),
                    nowNs);
        }
    }

    boolean isRebuilding(final long nowNs) {
        return byExtent.values().stream()
                        .anyMatch(each -> each.isRebuild && !each.progress().isStalled())
                || (rebuiltAtNs != null && nowNs - rebuiltAtNs < REBUILD_GAP_NS);
    }

    void onSlotsLost(final long number) {
        cancelIf(each -> each.job.reposition().number() == number);
    }

    void onChunkLost(final int chunk) {
        cancelIf(each -> each.copy().destination().id() == chunk
                || each.copy().sources().stream().anyMatch(source -> source.id() == chunk)
                || (each.isMove() && Extents.isCurrentOn(each.copy().extent(), chunk)));
    }

    /**
     * Cancels an extent's running copy if the extent was deleted. Also cancels a move, but not a rebuild, if the
     * extent's segments have changed since it began, for example by becoming stale.
     */
    void review(final long id, final TableAccess table) {
        final Running running = byExtent.get(id);
        if (running != null) {
            final Extent extent = table.extent(id);
            if (extent == null
                    || (running.isMove()
                            && !extent.segments().equals(running.copy().extent().segments()))) {
                running.progress().cancel();
            }
        }
    }

    private void cancelIf(final Predicate<Running> isObsolete) {
        byExtent.values().stream()
                .filter(isObsolete)
                .forEach(each -> each.progress().cancel());
    }
}
