package io.stowage.engine.balance;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.placement.MovePurpose;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.PlanTable.OfTier;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Feedback;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/**
 * Tracks moves from their grant until a report confirms them, and records drain progress for operator queries. Used
 * from feature level 3 on.
 */
public final class MoveAccounting {
    private final ClusterTable cluster;
    private final SteeringTable steering;
    private final PlanTable plan;
    private final PoolTable pools;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final ChunkLoads loads;
    private final CandidateIndex index;
    private final BalanceRules rules;

    public MoveAccounting(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        steering = tables.steering;
        plan = tables.plan;
        pools = tables.pools;
        chunks = tables.chunks;
        ems = tables.ems;
        loads = tables.loads;
        this.index = index;
        rules = new BalanceRules(tables);
    }

    /**
     * Classifies a requested move off the chunk. It is {@code BALANCE} if requested as such and the chunk is not
     * draining. Otherwise it is {@code EVACUATION} if the chunk may not receive segments, and {@code OWN}, the extent
     * manager's own choice, if it may.
     */
    public MovePurpose purpose(final int chunk, final boolean isForBalance) {
        if (isForBalance && !chunks.isRemoving(chunk)) {
            return MovePurpose.BALANCE;
        }
        return index.isEligible(chunk) ? MovePurpose.OWN : MovePurpose.EVACUATION;
    }

    /**
     * Returns whether the rebalancing plan has bytes left to move off the chunk, and such moves are allowed now. An
     * extent manager may be acting on an older plan.
     */
    public boolean isWanted(final int chunk, final int tier, final long nowMs) {
        if (freesSpace(chunk, tier)) {
            // The drain may have ended since the plan, and these moves may lower the spread.
            return plan.get(chunk, tier, OfTier.OUT_LEFT) > 0 && isAnyDraining(chunks.pool(chunk), tier);
        }
        return plan.get(chunk, tier, OfTier.OUT_LEFT) > 0
                && plan.get(chunk, OfChunk.IS_LEFT_OUT) == 0
                && rules.isOpen(nowMs)
                && !rules.waitsForRecovery(chunks.pool(chunk), nowMs);
    }

    private boolean isAnyDraining(final int pool, final int tier) {
        for (int row = 0; row < chunks.highWater(); row++) {
            if (chunks.isUsed(row)
                    && chunks.isRemoving(row)
                    && chunks.pool(row) == pool
                    && chunks.segments(row, tier) > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the planned moves off the chunk free space on it for data from another, draining chunk. Such
     * moves have a drain's limits and continue while rebalancing is paused.
     */
    public boolean freesSpace(final int chunk, final int tier) {
        return plan.get(chunk, tier, PlanTable.Correction.FREES_SPACE) != 0;
    }

    /**
     * Records whether a destination was found for a planned move off the chunk, so that the planner can detect when it
     * is stuck. A destination that only lacks a copy slot counts as found. Does nothing below feature level 4.
     */
    public void onDestinationSearch(final int chunk, final int tier, final boolean isFound) {
        if (cluster.level() < FeatureLevel.V0_4) {
            return;
        }
        if (!freesSpace(chunk, tier)) {
            pools.set(chunks.pool(chunk), tier, isFound ? Feedback.HAS_PROGRESS : Feedback.HAS_REFUSAL, true);
        } else if (isFound) {
            pools.set(chunks.pool(chunk), tier, Feedback.HAS_FREED, true);
        }
    }

    /**
     * Records that a segment of a draining chunk found no destination, so that the next plan can free space for it.
     * Only the largest such size is kept per pool and tier. Does nothing below feature level 4.
     */
    public void onUnplaced(final int chunk, final int tier, final long bytes) {
        if (cluster.level() >= FeatureLevel.V0_4 && chunks.isRemoving(chunk)) {
            final int pool = chunks.pool(chunk);
            pools.feedback(
                    pool,
                    tier,
                    Feedback.UNPLACED_BYTES,
                    Math.max(bytes, pools.feedback(pool, tier, Feedback.UNPLACED_BYTES)));
        }
    }

    /** Returns whether moves that spread extents over more failure domains are allowed in the chunk's pool now. */
    public boolean allowsSpreadRepair(final int chunk, final long nowMs) {
        return rules.spreadRepair(chunks.pool(chunk), nowMs) == BalanceState.RUNNING;
    }

    /** Returns whether replicas may now move off the chunk to the node where their volume is attached. */
    public boolean allowsLocalityMoves(final int chunk, final int tier, final long nowMs) {
        return rules.locality(chunks.pool(chunk), tier, nowMs) == BalanceState.RUNNING;
    }

    /**
     * Records whether the extent manager's latest balance move was refused because too many copies are running. While
     * that is so, it is sent no more moves of the current plan.
     */
    public void onAnswered(final int em, final ResultCode result) {
        ems.mover(em, Mover.IS_WAITING, result == ResultCode.NO_SLOT ? 1 : 0);
    }

    /**
     * Deducts a granted move from the bytes that the plan still wants moved off the chunk, and counts it as in flight.
     */
    public void onGranted(final int chunk, final int tier, final long bytes) {
        plan.add(chunk, tier, OfTier.LEAVING, bytes);
        plan.set(chunk, tier, OfTier.OUT_LEFT, Math.max(0, plan.get(chunk, tier, OfTier.OUT_LEFT) - bytes));
        index.emptiest().chunkChanged(chunk);
    }

    /**
     * Records a refused move off the chunk. It counts towards the chunk's refusals, which the planner uses, unless it
     * only lacked a copy slot or was no longer needed. For a draining chunk, any refusal is also kept as the extent
     * manager's latest, for diagnostics.
     */
    public void onRefused(
            final int em, final int chunk, final ResultCode result, final Reason reason, final long nowMs) {
        if (chunks.isRemoving(chunk)) {
            ems.mover(em, Mover.REFUSED_AT, nowMs - cluster.pausedMs());
            ems.mover(em, Mover.REFUSED_CHUNK, Integer.toUnsignedLong(chunks.id(chunk)));
            ems.mover(em, Mover.REFUSED_RESULT, result.value());
            ems.mover(em, Mover.REFUSED_REASON, reason.value());
        }
        if (result != ResultCode.NO_SLOT && reason != Reason.NOTHING_TO_BALANCE) {
            plan.set(chunk, OfChunk.REFUSALS, plan.get(chunk, OfChunk.REFUSALS) + 1);
            plan.set(chunk, OfChunk.REFUSED_RESULT, result.value());
            plan.set(chunk, OfChunk.REFUSED_REASON, reason.value());
        }
    }

    /**
     * Treats a decrease in a chunk's reported bytes as finished moves off it, and updates drain and rebalancing
     * progress. Reports do not distinguish moved from deleted segments.
     *
     * @param growthBytes the net change, negative for a decrease.
     * @param arrivedBytes reserved bytes that have arrived. From feature level 4 on they are subtracted from the net
     *     change, so that arrivals do not mask departures.
     */
    public void onSettled(final int chunk, final int tier, final long growthBytes, final long arrivedBytes) {
        final long bytes = (cluster.level() >= FeatureLevel.V0_4 ? arrivedBytes : 0) - growthBytes;
        if (bytes <= 0) {
            return;
        }
        if (plan.get(chunk, tier, OfTier.DRAIN_SINCE) != 0) {
            plan.set(chunk, tier, OfTier.DRAINED_AT, steering.get(Field.TICK_AT));
        }
        final long moved = Math.min(bytes, plan.leaving(chunk, tier));
        if (moved == 0) {
            return;
        }
        final long aged = Math.min(moved, plan.get(chunk, tier, OfTier.LEAVING_AGED));
        plan.add(chunk, tier, OfTier.LEAVING_AGED, -aged);
        plan.add(chunk, tier, OfTier.LEAVING, aged - moved);
        final int pool = chunks.pool(chunk);
        if (pools.run(pool, tier, Run.IS_RUNNING) != 0 && !chunks.isRemoving(chunk)) {
            final long stored = ChunkLoads.stored(moved, plan.get(chunk, tier, OfTier.SPARSE_PPM));
            pools.run(pool, tier, Run.MOVED_BYTES, pools.run(pool, tier, Run.MOVED_BYTES) + stored);
            pools.run(pool, tier, Run.MOVED_AT, steering.get(Field.OPEN_MS));
        }
    }

    /** Resets a chunk's drain progress and schedules a new plan, after its removal was started or cancelled. */
    public void removalChanged(final int chunk, final long nowMs) {
        if (cluster.level() < FeatureLevel.V0_3) {
            return;
        }
        final boolean isRemoving = chunks.isRemoving(chunk);
        final long sinceMs = isRemoving ? Math.max(1, nowMs - cluster.pausedMs()) : 0;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            plan.set(chunk, tier, OfTier.DRAIN_SINCE, sinceMs);
            plan.set(chunk, tier, OfTier.DRAINED_AT, sinceMs);
            plan.set(chunk, tier, OfTier.DRAIN_BYTES, isRemoving ? loads.reported(chunk, tier) : 0);
        }
        plan.set(chunk, OfChunk.REFUSALS, 0);
        steering.set(Field.IS_DUE, true);
    }

    /** Starts tracking the drains that are already running when the feature level rises to 3. */
    public void begin(final long nowMs) {
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk) && chunks.isRemoving(chunk)) {
                removalChanged(chunk, nowMs);
            }
        }
    }

    public void chunkRemoved(final int chunk) {
        plan.clearRow(chunk);
    }
}
