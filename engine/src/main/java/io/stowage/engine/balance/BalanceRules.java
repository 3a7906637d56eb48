package io.stowage.engine.balance;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/** Decides whether balance may run, and if not, why. The planner and operator queries share it, so they agree. */
public final class BalanceRules {
    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final long MS_PER_MINUTE = 60_000;
    private static final int DAYS_PER_WEEK = 7;

    /** The weekday of 1 January 1970, with Monday as 0. */
    private static final int THURSDAY = 3;

    private static final int IDLE_PERIODS = 5;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final PoolTable pools;
    private final ExtentManagerTable ems;
    private final ExtentManagerLiveness liveness;
    private final SpreadReports reports;

    public BalanceRules(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        pools = tables.pools;
        ems = tables.ems;
        liveness = new ExtentManagerLiveness(tables);
        reports = new SpreadReports(tables);
    }

    /** Returns the balance state of a pool's tier, given its measured imbalance. */
    public BalanceState state(final int pool, final int tier, final Imbalance imbalance, final long nowMs) {
        final boolean isRunning = pools.run(pool, tier, Run.IS_RUNNING) != 0;
        final boolean isStalled = isRunning && idleMs(pool, tier) > stallTimeoutMs();
        final boolean isDone = (isRunning && !isStalled)
                ? (imbalance.isEven() && imbalance.inFlightBytes() == 0 && areLoadsReliable(pool, tier, imbalance))
                : !imbalance.isUneven();
        final boolean searches = imbalance.needsSearch() && !isStalled && movableShare(nowMs) == 1;
        if (isDone && !searches) {
            return BalanceState.EVEN;
        } else if (steering.is(Field.IS_PAUSED)) {
            return BalanceState.PAUSED;
        } else if (!isInWindow(nowMs)) {
            return BalanceState.OUTSIDE_WINDOW;
        } else if (cluster.reportsOwed() > 0) {
            return BalanceState.REPORTS_OWED;
        } else if (FreeSlots.moveLimit(config, pool) == 0) {
            return BalanceState.NO_SLOTS;
        } else if (movableShare(nowMs) == 0) {
            return BalanceState.NO_MOVERS;
        } else if (waitsForRecovery(pool, nowMs)) {
            return BalanceState.WAITS_FOR_RECOVERY;
        } else if (imbalance.fullestPpm() <= config.value(Setting.HIGH_WATER_PPM, pool)
                && reports.hasWaitingMoves(pool, tier, nowMs)) {
            return BalanceState.WAITS_FOR_SPREAD;
        } else if (imbalance.fullestPpm() <= config.value(Setting.HIGH_WATER_PPM, pool)
                && reports.hasWaitingLocality(pool, tier, nowMs)
                && locality(pool, tier, nowMs) == BalanceState.RUNNING) {
            return BalanceState.WAITS_FOR_LOCALITY;
        } else if (isRunning && !isStalled) {
            return BalanceState.RUNNING;
        } else if (!imbalance.canMove() && !searches) {
            return BalanceState.CHUNKS_UNUSABLE;
        } else if (isStalled) {
            return BalanceState.BLOCKED;
        }
        return isTopologyStable(nowMs) ? BalanceState.STARTING : BalanceState.TOPOLOGY_CHANGING;
    }

    /**
     * Returns whether the chunks' used-space figures are reliable enough to end rebalancing: all thin segments are
     * measured, or nothing has moved for {@link #confirmationMs}. An unmeasured thin segment counts twice, and new ones
     * may keep arriving. Always true below feature level 4.
     */
    boolean areLoadsReliable(final int pool, final int tier, final Imbalance imbalance) {
        return cluster.level() < FeatureLevel.V0_4
                || imbalance.isAllMeasured()
                || idleMs(pool, tier) >= confirmationMs();
    }

    /**
     * Returns whether {@code state} means that rebalancing waits for more urgent copies: rebuilds, or moves that
     * improve fault tolerance or locality.
     */
    public static boolean isYielding(final BalanceState state) {
        return state == BalanceState.WAITS_FOR_RECOVERY
                || state == BalanceState.WAITS_FOR_SPREAD
                || state == BalanceState.WAITS_FOR_LOCALITY;
    }

    /**
     * Returns {@link BalanceState#RUNNING} if moves that spread extents over more failure domains are allowed in the pool now, or
     * else the reason. Such moves ignore the balance time window.
     */
    public BalanceState spreadRepair(final int pool, final long nowMs) {
        if (steering.is(Field.IS_PAUSED)) {
            return BalanceState.PAUSED;
        } else if (cluster.reportsOwed() > 0) {
            return BalanceState.REPORTS_OWED;
        } else if (FreeSlots.moveLimit(config, pool) == 0) {
            return BalanceState.NO_SLOTS;
        }
        return isTopologyStable(nowMs) ? BalanceState.RUNNING : BalanceState.TOPOLOGY_CHANGING;
    }

    /**
     * Returns {@link BalanceState#RUNNING} if replicas in the pool's tier may now move to the node where their volume
     * is attached, or else the reason.
     */
    public BalanceState locality(final int pool, final int tier, final long nowMs) {
        final BalanceState forSpread = spreadRepair(pool, nowMs);
        if (pools.step(pool, PoolTable.Mode.migrate(tier)) >= MigrateStrategy.HIGH.value()) {
            return BalanceState.TOO_FULL;
        } else if (forSpread != BalanceState.RUNNING) {
            return forSpread;
        } else if (!isInWindow(nowMs)) {
            return BalanceState.OUTSIDE_WINDOW;
        } else if (waitsForRecovery(pool, nowMs)) {
            return BalanceState.WAITS_FOR_RECOVERY;
        }
        return reports.hasWaitingMoves(pool, tier, nowMs) ? BalanceState.WAITS_FOR_SPREAD : BalanceState.RUNNING;
    }

    /**
     * Returns whether the topology has been unchanged for {@code TOPOLOGY_STABLE_MS}. A rack joins node by node, and
     * data moved to its first node would have to move again.
     */
    private boolean isTopologyStable(final long nowMs) {
        return cluster.isTopologyStable(nowMs, config);
    }

    /**
     * Returns whether the pool has rebuilds that can make progress and rebalancing is configured to wait for them,
     * since they change the loads that a plan relies on. Always false below feature level 4.
     */
    boolean waitsForRecovery(final int pool, final long nowMs) {
        return cluster.level() >= FeatureLevel.V0_4
                && config.value(Setting.BALANCE_WAITS_FOR_RECOVERY) != 0
                && reports.isRebuilding(pool, nowMs);
    }

    /**
     * Returns how long the pool's tier has been rebalancing, excluding time paused or outside the time window, or 0 if
     * it is not rebalancing.
     */
    public long runningMs(final int pool, final int tier) {
        return sinceMs(pool, tier, Run.SINCE);
    }

    /**
     * Returns the time since rebalancing of the pool's tier last made progress, excluding time paused or outside the
     * time window, or 0 if it is not rebalancing.
     */
    public long idleMs(final int pool, final int tier) {
        return sinceMs(pool, tier, Run.MOVED_AT);
    }

    private long sinceMs(final int pool, final int tier, final Run what) {
        return pools.run(pool, tier, Run.IS_RUNNING) == 0
                ? 0
                : steering.get(Field.OPEN_MS) - pools.run(pool, tier, what);
    }

    /**
     * Returns the time without progress after which rebalancing counts as stalled. It is long enough for failed moves
     * to expire and be retried.
     */
    private long stallTimeoutMs() {
        return Math.max(IDLE_PERIODS * config.value(Setting.BALANCE_PERIOD_MS), 2 * confirmationMs());
    }

    /**
     * Returns the time that rebalancing may need in addition to copying: a move whose grant was lost must first expire,
     * and then wait for the next plan.
     */
    public long tailMs() {
        return 2 * confirmationMs() + config.value(Setting.BALANCE_PERIOD_MS);
    }

    /** Returns the minimum time that a granted move is given to be reported as finished before it expires. */
    long confirmationMs() {
        return Math.max(
                2 * config.value(Setting.BALANCE_PERIOD_MS),
                config.value(Setting.EM_SESSION_TIMEOUT_MS) + config.value(Setting.COPY_DEADLINE_MS));
    }

    /** Returns whether balance is not paused and is within its time window. */
    boolean isOpen(final long nowMs) {
        return !steering.is(Field.IS_PAUSED) && isInWindow(nowMs);
    }

    /**
     * Returns whether the time is within the balance window. A window that spans midnight belongs to the day on which
     * it opens.
     */
    public boolean isInWindow(final long nowMs) {
        final long startMinute = steering.get(Field.START_MINUTE);
        final long length = Math.floorMod(steering.get(Field.END_MINUTE) - startMinute - 1, MINUTES_PER_DAY) + 1L;
        final long minute = Math.floorDiv(nowMs, MS_PER_MINUTE) + steering.get(Field.OFFSET_MINUTES) - startMinute;
        final int day = Math.floorMod(Math.floorDiv(minute, MINUTES_PER_DAY) + THURSDAY, DAYS_PER_WEEK);
        final long days = steering.get(Field.DAYS);
        return Math.floorMod(minute, MINUTES_PER_DAY) < length && (days == 0 || (days & 1L << day) != 0);
    }

    /**
     * Returns the fraction of all reported bytes that belongs to responsive extent managers that accept moves, or 0 if
     * no bytes are reported.
     */
    double movableShare(final long nowMs) {
        long all = 0;
        long moving = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                all += ems.reportedBytes(em);
                moving += ems.mover(em, Mover.TAKES_MOVES) != 0 && liveness.unresponsiveMs(em, nowMs) == 0
                        ? ems.reportedBytes(em)
                        : 0;
            }
        }
        return all == 0 ? 0 : (double) moving / all;
    }
}
