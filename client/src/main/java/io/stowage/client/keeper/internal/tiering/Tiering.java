package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.PolicyStatus;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Cause;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Lane;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Step;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Tier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds the extents that need a conversion, and offers them to {@link Conversions} in turn. */
@SuppressWarnings("doclint:missing")
public final class Tiering implements ConversionListener {
    /**
     * The maximum number of extents examined for each queue and pool in one round. Rounds are a tick apart unless a
     * conversion makes progress, so blocked extents cost little.
     */
    private static final int CHECKS_PER_ROUND = 64;

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Conversions conversions;
    private final ConversionPlanner planner;
    private final ConversionRetries retries;
    private final PolicyObstacles obstacles;
    private final PoolModes modes;
    private final SinkCandidates candidates;
    private final AccessHistory history;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final DiskAccess disks;

    /**
     * The queues of extents that are hot, cannot be repaired in their tier, or differ from their policy. Extents that
     * may sink to free space are in {@link #candidates} instead.
     */
    private final Map<Lane, DeadlineQueue<Long>> due = new LinkedHashMap<>();

    /**
     * The ids of all pools that ever had an extent that could move down to the CAPACITY tier or needed another tier or
     * space class.
     */
    private final Set<Integer> pools = new TreeSet<>();

    private long sunk;
    private long elevated;
    private long roundAtNs;
    private long nowNs;

    public Tiering(
            final Conversions conversions,
            final ConversionPlanner planner,
            final ConversionRetries retries,
            final PolicyObstacles obstacles,
            final PoolModes modes,
            final SinkCandidates candidates,
            final AccessHistory history,
            final TableAccess table,
            final ChunkMap chunks,
            final DiskAccess disks) {
        this.conversions = conversions;
        this.planner = planner;
        this.retries = retries;
        this.obstacles = obstacles;
        this.modes = modes;
        this.candidates = candidates;
        this.history = history;
        this.table = table;
        this.chunks = chunks;
        this.disks = disks;
        Lane.ALL.forEach(this::queue);
    }

    /**
     * Counts an access to an extent. For one that may move down from the PERFORMANCE tier, restarts its idle time and
     * returns false. For any other, returns true, at most once per time window, if it is hot enough to be considered
     * for a move up.
     */
    public boolean touch(final long extent, final long timeNs) {
        return !candidates.touch(extent, timeNs) && history.touch(extent, timeNs);
    }

    /**
     * Re-evaluates whether an extent needs another tier or space class, and queues or cancels that change. Called after
     * a possible change of the extent or its policy; {@code extent} is null if it was deleted.
     */
    void review(final long id, final @Nullable Extent extent, final ExtentPolicy policy, final long timeNs) {
        nowNs = timeNs;
        planner.onTime(nowNs);
        conversions.review(id, extent);
        final int pool = extent == null ? 0 : chunks.poolOf(extent);
        final boolean maySink = extent != null
                && extent.kind().tier() == Tier.PERFORMANCE
                && policy.performance() != null
                && policy.capacity() != null;
        if (extent != null && maySink && pool != 0 && disks.isTiered()) {
            candidates.review(extent, pool, nowNs);
            pools.add(pool);
        } else {
            candidates.remove(id);
        }
        final ConversionPlan plan = extent == null ? null : planner.plan(extent, policy, pool);
        obstacles.review(id, policy, maySink || (plan != null && !plan.isResize()));
        obstacles.reviewRedundancy(id, extent, policy);
        obstacles.reviewFixedProperties(id, extent, policy, pool);
        obstacles.reviewSurvivalRule(id, extent != null && planner.isHeldBySurvivalRule(extent, policy, pool));
        if (plan == null) {
            retries.forget(id);
        } else if (planner.isPossible(plan)) {
            pools.add(pool);
            enqueue(id, plan, nowNs);
        }
    }

    @Override
    public void onEnded(final long extent, final ConversionPlan plan, final boolean isSaved) {
        if (isSaved) {
            retries.forget(extent);
        } else {
            // An idle extent is also queued once, because its plan may have changed while it had a job.
            queue(plan.lane().equals(Lane.IDLE_SINKS) ? new Lane(Cause.POLICY, Step.SINK) : plan.lane())
                    .add(extent, nowNs + RETRY_NS);
        }
        if (isSaved && !plan.isInPlace()) {
            history.forget(extent);
            candidates.remove(extent);
            sunk += plan.step() == Step.SINK ? 1 : 0;
            elevated += plan.step() == Step.SINK ? 0 : 1;
        }
    }

    public int poll(final ManagerProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        planner.onTime(nowNs);
        if (pools.isEmpty() || (!conversions.needsAdvance() && Math.abs(nowNs - roundAtNs) < TICK_NS)) {
            return 0;
        }
        roundAtNs = nowNs;
        retries.poll(nowNs);
        due.forEach(this::offerDue);
        for (final int pool : pools) {
            offerIdle(pool);
        }
        final int work = conversions.advance(protocol, nowNs);
        for (final int pool : pools) {
            protocol.tieringBacklog(pool, bytesToSink(pool), retries.refusedSinks(pool), retries.refusedPins(pool));
        }
        return work;
    }

    private void offerDue(final Lane lane, final DeadlineQueue<Long> queue) {
        Long id;
        for (int i = 0;
                i < CHECKS_PER_ROUND && conversions.hasQueueSpace(lane) && (id = queue.pollDue(nowNs)) != null;
                i++) {
            if (!offer(id, lane)) {
                queue.add(id, nowNs + RETRY_NS);
            }
        }
    }

    /**
     * Plans the change of tier or space class again for an extent taken from the queue {@code lane}, and submits it.
     * Returns true if it was submitted, is no longer needed, or now belongs to another queue. Returns false if it
     * cannot start now or the table fails, so that it must be offered again.
     */
    private boolean offer(final long id, final Lane lane) {
        try {
            final Extent extent = table.extent(id);
            final ConversionPlan plan = extent == null ? null : planner.plan(extent);
            if (extent == null || plan == null || !planner.isPossible(plan)) {
                retries.forget(id);
            } else if (plan.lane().equals(lane)) {
                return conversions.offer(extent, plan, nowNs);
            } else {
                enqueue(id, plan, nowNs);
            }
            return true;
        } catch (final TableUnavailableException ignored) {
            return false;
        }
    }

    /**
     * Queues an extent's change of tier or space class for {@code dueNs}, in the queue for the plan's cause and step.
     * Does nothing for a move down that is due only to idleness or a full tier, because a separate scan finds those.
     */
    private void enqueue(final long id, final ConversionPlan plan, final long dueNs) {
        if (!plan.lane().equals(Lane.IDLE_SINKS)) {
            queue(plan.lane()).add(id, dueNs);
        }
    }

    private void offerIdle(final int pool) {
        final DrainMode mode = modes.of(pool).drain();
        for (int i = 0; i < CHECKS_PER_ROUND && conversions.hasQueueSpace(Lane.IDLE_SINKS); i++) {
            final SinkCandidates.Candidate next = candidates.next(pool, mode, nowNs);
            if (next == null) {
                return;
            }
            if (!next.equals(SinkCandidates.SKIPPED)) {
                offer(next.extent, Lane.IDLE_SINKS);
            }
        }
    }

    private DeadlineQueue<Long> queue(final Lane lane) {
        return due.computeIfAbsent(lane, ignored -> new DeadlineQueue<>());
    }

    private long bytesToSink(final int pool) {
        return candidates.bytesDue(pool, modes.of(pool).drain());
    }

    public PolicyStatus status(final long attached, final long local) {
        return new PolicyStatus(
                conversions.count(),
                sunk,
                elevated,
                pools.stream().mapToLong(this::bytesToSink).sum(),
                pools.stream().mapToLong(retries::refusedSinks).sum(),
                pools.stream().mapToLong(retries::refusedPins).sum(),
                attached,
                local);
    }
}
