package io.stowage.engine.balance;

import io.stowage.codecs.BalanceState;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.Correction;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Feedback;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.Tables;

/**
 * Brings rebalancing to an end when placement constraints make the chunks' target loads unreachable (feature level 4
 * and later). Targets are computed from totals, which show neither preferred zones nor the amount of data of each
 * extent width.
 *
 * <pre>
 *  phase      behaviour                            ends when
 *  normal     data moves towards the targets       all moves are refused
 *  searching  data moves to any emptier chunk      all moves are refused
 *  settled    the current loads are the targets    chunks or roles change, loads become uneven, or a day passes
 * </pre>
 *
 * The phases repeat in this order. Every move of the search lowers the sum of the squared fill ratios, so the search
 * terminates.
 */
final class BalanceSearch {
    /**
     * The number of plans with refused moves and no progress after which rebalancing counts as stuck. A single one may
     * be due to a late heartbeat or an unlucky sample of segments.
     */
    private static final int FRUITLESS_PLANS = 2;

    /**
     * A chunk sheds its surplus divided by this number in each plan, because other sources fill the same destinations
     * meanwhile.
     */
    private static final int PLANS_TO_LEVEL = 4;

    /** Consecutive uneven plans after which an imbalance of thin data counts as real rather than as fluctuation. */
    private static final int UNEVEN_PLANS = 6;

    private static final long SETTLED_MS = 24 * 3_600_000L;

    private final ConfigTable config;
    private final SteeringTable steering;
    private final PoolTable pools;
    private final PlanTable plan;
    private final BalanceTargets targets;
    private final Imbalance imbalance;
    private final BalanceRules rules;

    BalanceSearch(final Tables tables, final BalanceTargets targets, final Imbalance imbalance) {
        config = tables.config;
        steering = tables.steering;
        pools = tables.pools;
        plan = tables.plan;
        rules = new BalanceRules(tables);
        this.targets = targets;
        this.imbalance = imbalance;
    }

    /**
     * Starts, ends or resets the fallback search, which moves data to any emptier chunk, based on the moves granted and
     * refused since the last plan.
     *
     * @param allAcceptMoves whether every extent manager with data accepts moves.
     * @return whether the targets must be recomputed.
     */
    boolean review(final boolean allAcceptMoves, final long activeMs) {
        final boolean hasProgress = take(Feedback.HAS_PROGRESS);
        final boolean hasRefusal = take(Feedback.HAS_REFUSAL);
        final TargetCorrections corrections = targets.corrections();
        final boolean mayContinue = allAcceptMoves
                && imbalance.maySearch()
                && pools.run(targets.pool(), targets.tier(), Run.IS_RUNNING) != 0;
        set(Feedback.UNEVEN_PLANS, imbalance.isTentativelyUneven() ? get(Feedback.UNEVEN_PLANS) + 1 : 0);
        final boolean isOutdated = imbalance.areHealthyUneven()
                || get(Feedback.UNEVEN_PLANS) >= UNEVEN_PLANS
                || activeMs - get(Feedback.SETTLED_AT) >= SETTLED_MS;
        if (corrections.layout() != get(Feedback.LAYOUT)
                || (corrections.isSearching() && !mayContinue)
                || (corrections.isSettled() && isOutdated)) {
            set(Feedback.LAYOUT, corrections.layout());
            enter(false, 0);
            return corrections.isSearching() || corrections.isSettled();
        }
        final boolean isReliable = rules.areLoadsReliable(targets.pool(), targets.tier(), imbalance);
        set(
                Feedback.FRUITLESS_PLANS,
                hasProgress || !mayContinue || !isReliable ? 0 : get(Feedback.FRUITLESS_PLANS) + (hasRefusal ? 1 : 0));
        final boolean isStuck = get(Feedback.FRUITLESS_PLANS) >= FRUITLESS_PLANS;
        if (corrections.isSearching()) {
            if (isStuck) {
                settle(activeMs);
            }
            return isStuck;
        }
        final boolean begins = mayContinue
                && isReliable
                && (imbalance.needsSearch()
                        ? isStuck || imbalance.areHealthyEven()
                        : isStuck && imbalance.areHealthyUneven());
        if (begins) {
            enter(true, 0);
            pools.run(targets.pool(), targets.tier(), Run.MOVED_AT, steering.get(SteeringTable.Field.OPEN_MS));
        }
        return begins;
    }

    /**
     * Returns whether the chunks' loads should now be accepted as their targets. That is so if {@code state} ends the
     * fallback search, or shows that rebalancing of thin data has finished or has stalled with the healthy chunks near
     * their targets.
     */
    boolean endsIn(final BalanceState state) {
        final TargetCorrections corrections = targets.corrections();
        if (corrections.isSearching()) {
            return state == BalanceState.EVEN;
        }
        return corrections.keepsDirections()
                && imbalance.maySearch()
                && (state == BalanceState.EVEN || (state == BalanceState.BLOCKED && !imbalance.areHealthyUneven()));
    }

    /**
     * Accepts the loads that the chunks will have after running moves as their rebalancing targets, by storing offsets
     * from the computed targets, and ends any fallback search. {@code activeMs} is the current time, from which the
     * offsets age.
     */
    void settle(final long activeMs) {
        for (int position = targets.start(); position < targets.end(); position++) {
            plan.set(
                    targets.chunk(position),
                    targets.tier(),
                    Correction.OFFSET,
                    targets.load(position) - targets.corrections().uncorrected(position));
        }
        enter(false, Math.max(1, activeMs));
    }

    private void enter(final boolean isSearching, final long settledAtMs) {
        final Setting margin = targets.hasThinData() ? Setting.BALANCE_START_PPM : Setting.BALANCE_END_PPM;
        set(Feedback.IS_SEARCHING, isSearching ? 1 : 0);
        set(Feedback.MARGIN_PPM, isSearching ? config.value(margin) : 0);
        set(Feedback.SETTLED_AT, settledAtMs);
        set(Feedback.FRUITLESS_PLANS, 0);
        clearDirections();
    }

    void clearDirections() {
        for (int position = targets.start(); position < targets.end(); position++) {
            plan.set(targets.chunk(position), targets.tier(), Correction.DIRECTION, 0);
        }
    }

    /**
     * Marks a chunk with a healthy disk as a source of moves if it is above its target load, or else as a destination.
     * An existing mark is kept.
     */
    void assignDirection(final int position) {
        final int chunk = targets.chunk(position);
        if (targets.isLevelled(position) && plan.get(chunk, targets.tier(), Correction.DIRECTION) == 0) {
            plan.set(
                    chunk,
                    targets.tier(),
                    Correction.DIRECTION,
                    targets.load(position) > targets.target(position) ? 1 : -1);
        }
    }

    /**
     * Treats a plan of the fallback search that has nothing to move like a refused move, because repeated refusals end
     * the search. Does nothing outside the search.
     */
    void onPlanWritten(final boolean hasAnySource) {
        if (targets.corrections().isSearching() && !hasAnySource) {
            set(Feedback.HAS_REFUSAL, 1);
        }
    }

    /**
     * Returns the stored bytes to move off a chunk in one plan of the fallback search: a part of its excess over the
     * emptiest chunk's fill ratio plus a margin. Returns 0 if the excess is less than an extent.
     */
    long bytesToMove(final int position) {
        final long levelPpm = Math.min(ChunkLoads.WHOLE_PPM, imbalance.lowestLevelPpm() + get(Feedback.MARGIN_PPM));
        final long surplus = targets.load(position)
                - Math.max(targets.floor(position), ConfigTable.share(targets.capacity(position), levelPpm));
        final long extent = config.value(Setting.EXTENT_BYTES);
        return surplus < extent ? 0 : Math.max(extent, surplus / PLANS_TO_LEVEL);
    }

    private boolean take(final Feedback flag) {
        final boolean wasSet = get(flag) != 0;
        set(flag, 0);
        return wasSet;
    }

    private long get(final Feedback field) {
        return pools.feedback(targets.pool(), targets.tier(), field);
    }

    private void set(final Feedback field, final long value) {
        pools.feedback(targets.pool(), targets.tier(), field, value);
    }
}
