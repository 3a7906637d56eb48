package io.stowage.engine.balance;

import io.stowage.codecs.BalanceState;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.OfChunk;
import io.stowage.engine.state.PlanTable.OfTier;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.function.IntPredicate;

/**
 * Writes a balance plan once per period, processing one tier of one pool per tick.
 *
 * <p>Each plan starts from the current loads rather than the previous plan, so failed moves, dead extent managers and
 * new data need no special handling. Targets are written even while balance is idle, because drains fill the chunks
 * that are below them.
 */
public final class BalancePlanner {
    /** Caps the refusal count, so that its product with the largest extent size fits in a long. */
    private static final long MAX_REFUSALS = 1 << 20;

    private static final int EARLY_PLANS_PER_PERIOD = 4;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final PlanTable plan;
    private final PoolTable pools;
    private final CandidateIndex index;
    private final BalanceTargets targets;
    private final PlanInputs inputs;
    private final Imbalance imbalance;
    private final BalanceRules rules;
    private final BalanceSearch search;
    private final SpaceForDrains drains;
    private final IntPredicate isRemoving;

    public BalancePlanner(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        plan = tables.plan;
        pools = tables.pools;
        this.index = index;
        targets = new BalanceTargets(tables, index);
        inputs = targets.inputs();
        imbalance = new Imbalance(tables);
        rules = new BalanceRules(tables);
        search = new BalanceSearch(tables, targets, imbalance);
        drains = new SpaceForDrains(tables, index, targets);
        isRemoving = tables.chunks::isRemoving;
    }

    /**
     * Computes the next part of the rebalancing plan, or starts a new plan if one is due. Called on each tick from
     * feature level 3 on.
     */
    public void onTick(final CommandContext command) {
        final long nowMs = command.timestampMs();
        final long activeMs = nowMs - cluster.pausedMs();
        final boolean isOpen = rules.isOpen(nowMs);
        if (isOpen && steering.is(Field.WAS_OPEN)) {
            steering.set(Field.OPEN_MS, steering.get(Field.OPEN_MS) + activeMs - steering.get(Field.TICK_AT));
        }
        if (isOpen != steering.is(Field.WAS_OPEN)) {
            steering.set(Field.IS_DUE, true);
        }
        if (cluster.count(Count.ELIGIBLE) > steering.get(Field.ELIGIBLE)) {
            steering.set(Field.IS_ANY_BACK, true);
        }
        steering.set(Field.ELIGIBLE, cluster.count(Count.ELIGIBLE));
        steering.set(Field.WAS_OPEN, isOpen);
        steering.set(Field.TICK_AT, activeMs);
        if (steering.is(Field.CURSOR) || beginIfDue(activeMs)) {
            planNext(nowMs, activeMs);
        }
    }

    private boolean beginIfDue(final long activeMs) {
        // Plan early when a chunk returns, or one that is unavailable at every regular plan would never be balanced.
        final boolean isEarly = steering.is(Field.IS_ANY_BACK) && steering.is(Field.HAS_MOVES);
        final long periodMs = config.value(Setting.BALANCE_PERIOD_MS) / (isEarly ? EARLY_PLANS_PER_PERIOD : 1);
        if (!steering.is(Field.IS_DUE) && activeMs - steering.get(Field.PLANNED_AT) < periodMs) {
            return false;
        }
        steering.set(Field.IS_DUE, false);
        steering.set(Field.IS_ANY_BACK, false);
        steering.set(Field.HAS_MOVES, false);
        steering.set(Field.PLANNED_AT, activeMs);
        return true;
    }

    private void planNext(final long nowMs, final long activeMs) {
        index.prepare();
        final int slice = sliceFrom((int) steering.get(Field.CURSOR));
        if (slice != RowTable.NONE) {
            plan(slice / SpaceClass.TIERS, slice % SpaceClass.TIERS, nowMs, activeMs);
        }
        final int next = slice == RowTable.NONE ? RowTable.NONE : sliceFrom(slice + 1);
        steering.set(Field.CURSOR, Math.max(0, next));
        if (next == RowTable.NONE) {
            steering.set(Field.PLAN, steering.get(Field.PLAN) + 1);
        }
    }

    /**
     * Returns the first pair of pool and tier at or after {@code first} that has capacity or is being rebalanced, or
     * {@code NONE}. A pair is encoded as {@code poolRow * TIERS + tier}.
     */
    private int sliceFrom(final int first) {
        for (int slice = first; slice < pools.highWater() * SpaceClass.TIERS; slice++) {
            final int pool = slice / SpaceClass.TIERS;
            final int tier = slice % SpaceClass.TIERS;
            if (pools.isUsed(pool)
                    && (index.fill().capacity(pool, tier) > 0 || pools.run(pool, tier, Run.IS_RUNNING) != 0)) {
                return slice;
            }
        }
        return RowTable.NONE;
    }

    private void plan(final int pool, final int tier, final long nowMs, final long activeMs) {
        if (activeMs - pools.run(pool, tier, Run.AGED_AT) >= rules.confirmationMs()) {
            pools.run(pool, tier, Run.AGED_AT, activeMs);
            expireUnconfirmed(pool, tier, false);
        }
        final boolean usesFeedback = cluster.level() >= FeatureLevel.V0_4;
        targets.compute(pool, tier, isRemoving, nowMs);
        if (usesFeedback && inputs.hasUnconfirmedMoves() && !inputs.hasCopies()) {
            // A running move holds space at its destination. None does, so all unconfirmed moves have failed or were
            // released.
            expireUnconfirmed(pool, tier, true);
            targets.compute(pool, tier, isRemoving, nowMs);
        }
        imbalance.measure(targets);
        if (usesFeedback && search.review(rules.movableShare(nowMs) == 1, activeMs)) {
            targets.recompute();
            imbalance.measure(targets);
        }
        final BalanceState state = rules.state(pool, tier, imbalance, nowMs);
        if (usesFeedback && search.endsIn(state)) {
            search.settle(activeMs);
            targets.recompute();
            imbalance.measure(targets);
        }
        if (state == BalanceState.EVEN) {
            pools.run(pool, tier, Run.IS_RUNNING, 0);
        } else if (state == BalanceState.STARTING) {
            start(pool, tier);
            if (usesFeedback) {
                search.clearDirections();
            }
        } else if (BalanceRules.isYielding(state)) {
            // Time spent yielding to more urgent copies does not count as a stall.
            pools.run(pool, tier, Run.MOVED_AT, steering.get(Field.OPEN_MS));
        }
        final boolean moves = (!imbalance.isEven() || targets.corrections().isSearching())
                && (state == BalanceState.STARTING || state == BalanceState.RUNNING || state == BalanceState.BLOCKED);
        final boolean freesSpace = usesFeedback && drains.plan(nowMs);
        final double moversShare = moves || freesSpace ? rules.movableShare(nowMs) : 0;
        boolean hasAnySource = false;
        for (int i = targets.start(); i < targets.end(); i++) {
            final int position = index.order().inRowOrder(i);
            final long toFree = freesSpace ? drains.bytesToMove(position) : 0;
            hasAnySource |= write(position, tier, moves, toFree, moves || toFree > 0 ? moversShare : 0);
            if (usesFeedback && moves) {
                search.assignDirection(position);
            }
        }
        if (usesFeedback && moves) {
            search.onPlanWritten(hasAnySource);
        }
        steering.set(Field.HAS_MOVES, moves || freesSpace || steering.is(Field.HAS_MOVES));
        index.emptiest().invalidate();
    }

    /**
     * Expires moves off the pool's chunks that were granted before the previous call and are still not reported as
     * finished. If {@code recentToo}, later ones expire as well. This is needed because failed moves are never
     * reported.
     */
    private void expireUnconfirmed(final int pool, final int tier, final boolean recentToo) {
        final TopologyOrder order = index.order();
        for (int i = order.poolStart(pool); i < order.poolEnd(pool); i++) {
            final int chunk = order.chunk(order.inRowOrder(i));
            plan.set(chunk, tier, OfTier.LEAVING_AGED, recentToo ? 0 : plan.get(chunk, tier, OfTier.LEAVING));
            plan.set(chunk, tier, OfTier.LEAVING, 0);
        }
    }

    private void start(final int pool, final int tier) {
        pools.run(pool, tier, Run.IS_RUNNING, 1);
        pools.run(pool, tier, Run.SINCE, steering.get(Field.OPEN_MS));
        pools.run(pool, tier, Run.MOVED_AT, steering.get(Field.OPEN_MS));
        pools.run(pool, tier, Run.MOVED_BYTES, 0);
        for (int position = targets.start(); position < targets.end(); position++) {
            if (targets.takesPart(position)) {
                plan.set(targets.chunk(position), OfChunk.REFUSALS, 0);
            }
        }
    }

    /**
     * Returns how many bytes beyond its surplus to ask extent managers to move off a chunk: two extents per refused
     * move since rebalancing started. This gives them other segments to try after a refusal. {@code OUT_LEFT} still
     * limits what actually moves.
     */
    private long spareBytes(final int chunk) {
        return Math.min(MAX_REFUSALS, plan.get(chunk, OfChunk.REFUSALS)) * 2 * config.value(Setting.EXTENT_BYTES);
    }

    /** Returns the stored (not nominal) bytes that balance should move off the chunk. Zero or less means none. */
    private long surplus(final int position, final boolean isSearching) {
        // Ignore unmeasured bytes, or a chunk that has just received thin segments would move them out again.
        final long unmeasuredBytes = ChunkLoads.stored(inputs.unmeasured(position), targets.thinSparsePpm());
        final boolean isSettled = targets.corrections().isSettled() && targets.isLevelled(position);
        if (!targets.takesPart(position) || !inputs.isEligible(position) || isSettled) {
            return 0;
        }
        return (isSearching ? search.bytesToMove(position) : targets.load(position) - targets.target(position))
                - unmeasuredBytes;
    }

    private long receiveLimit(final int position, final boolean moves) {
        final long target = targets.takesPart(position) ? targets.target(position) : 0;
        if (!moves) {
            return target;
        }
        final boolean isSourceOnly = targets.corrections().keepsDirections()
                && plan.get(targets.chunk(position), targets.tier(), PlanTable.Correction.DIRECTION) > 0
                && target <= targets.load(position);
        return isSourceOnly ? 0 : imbalance.receiveLimit(target);
    }

    /**
     * Writes one chunk's part of the rebalancing plan, and returns whether data should move off the chunk.
     *
     * @param moves whether rebalancing moves data in this plan.
     * @param toFree the bytes to move off the chunk to free space for a drain, or 0.
     * @param moversShare the fraction of the data whose extent managers accept moves.
     */
    private boolean write(
            final int position, final int tier, final boolean moves, final long toFree, final double moversShare) {
        final int chunk = targets.chunk(position);
        final long sparsePpm = inputs.sparsePpm(position);
        final long holdings = (long) (inputs.reported(position) * moversShare);
        final boolean isSearching = moves && targets.corrections().isSearching() && targets.isLevelled(position);
        long out = 0;
        if (holdings > 0) {
            final long over = toFree > 0 ? toFree : surplus(position, isSearching);
            final double nominal = (double) over * ChunkLoads.WHOLE_PPM / Math.max(1, ChunkLoads.WHOLE_PPM - sparsePpm);
            out = Math.clamp((long) nominal, 0, holdings);
        }
        plan.set(
                chunk,
                tier,
                OfTier.TARGET,
                isSearching ? targets.highestLoad(position) : receiveLimit(position, moves));
        plan.set(chunk, tier, PlanTable.Correction.FREES_SPACE, Long.signum(toFree));
        plan.set(chunk, tier, OfTier.SPARSE_PPM, sparsePpm);
        plan.set(chunk, tier, OfTier.THIN_SPARSE_PPM, targets.thinSparsePpm());
        plan.set(chunk, tier, OfTier.OUT, out == 0 ? 0 : Math.min(holdings, out + spareBytes(chunk)));
        plan.set(chunk, tier, OfTier.OUT_LEFT, out);
        plan.set(chunk, tier, OfTier.HOLDINGS, holdings);
        plan.set(chunk, tier, OfTier.WALKED, 0);
        plan.set(chunk, tier, OfTier.GIVEN, 0);
        return out > 0;
    }
}
