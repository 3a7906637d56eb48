package io.stowage.engine.balance;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.slots.ExtentManagerSilence;
import io.stowage.engine.spread.SpreadReports;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SteeringTable;
import io.stowage.engine.state.SteeringTable.Field;
import io.stowage.engine.state.Tables;

/** Whether balance runs, or why not. The real run and the answer to an operator both come from here. */
public final class BalanceRules {
    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final long MS_PER_MINUTE = 60_000;
    private static final int DAYS_PER_WEEK = 7;

    /** The first day of 1970, from Monday as 0. */
    private static final int THURSDAY = 3;

    private static final int IDLE_PERIODS = 5;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final SteeringTable steering;
    private final PoolTable pools;
    private final ExtentManagerTable ems;
    private final ExtentManagerSilence silence;
    private final SpreadReports reports;

    public BalanceRules(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        steering = tables.steering;
        pools = tables.pools;
        ems = tables.ems;
        silence = new ExtentManagerSilence(tables);
        reports = new SpreadReports(tables);
    }

    /** The state of a tier of a pool that is so far off. */
    public BalanceState state(final int pool, final int tier, final Imbalance imbalance, final long nowMs) {
        final boolean isRunning = pools.run(pool, tier, Run.IS_RUNNING) != 0;
        final boolean isStalled = isRunning && idleMs(pool, tier) > patienceMs();
        final boolean isDone = (isRunning && !isStalled)
                ? (imbalance.isEven() && imbalance.underWay() == 0 && areLoadsSure(pool, tier, imbalance))
                : !imbalance.isUneven();
        final boolean searches = imbalance.needsSearch() && !isStalled && moversShare(nowMs) == 1;
        if (isDone && !searches) {
            return BalanceState.EVEN;
        } else if (steering.is(Field.IS_PAUSED)) {
            return BalanceState.PAUSED;
        } else if (!isInWindow(nowMs)) {
            return BalanceState.OUTSIDE_WINDOW;
        } else if (cluster.reportsOwed() > 0) {
            return BalanceState.REPORTS_OWED;
        } else if (FreeSlots.moveShare(config) == 0) {
            return BalanceState.NO_SLOTS;
        } else if (moversShare(nowMs) == 0) {
            return BalanceState.NO_MOVERS;
        } else if (waitsForRecovery(pool, nowMs)) {
            return BalanceState.WAITS_FOR_RECOVERY;
        } else if (imbalance.fullestPpm() <= config.value(Setting.HIGH_WATER_PPM)
                && reports.hasWaitingMoves(pool, tier, nowMs)) {
            return BalanceState.WAITS_FOR_SPREAD;
        } else if (imbalance.fullestPpm() <= config.value(Setting.HIGH_WATER_PPM)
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

    /** A thin segment that has just arrived counts twice, so its chunk may still lack some. Where new ones keep coming, the wait has a limit. */
    boolean areLoadsSure(final int pool, final int tier, final Imbalance imbalance) {
        return cluster.level() < RulesLevel.V0_4 || imbalance.isAllMeasured() || idleMs(pool, tier) >= confirmationMs();
    }

    /** Whether a state is one of those in which balance yields to more urgent copies. */
    public static boolean isYielding(final BalanceState state) {
        return state == BalanceState.WAITS_FOR_RECOVERY
                || state == BalanceState.WAITS_FOR_SPREAD
                || state == BalanceState.WAITS_FOR_LOCALITY;
    }

    /** {@link BalanceState#RUNNING} if moves that repair spread are granted now, else why not. They ignore the window. */
    public BalanceState spreadRepair(final long nowMs) {
        if (steering.is(Field.IS_PAUSED)) {
            return BalanceState.PAUSED;
        } else if (cluster.reportsOwed() > 0) {
            return BalanceState.REPORTS_OWED;
        } else if (FreeSlots.moveShare(config) == 0) {
            return BalanceState.NO_SLOTS;
        }
        return isTopologyStable(nowMs) ? BalanceState.RUNNING : BalanceState.TOPOLOGY_CHANGING;
    }

    /** {@link BalanceState#RUNNING} if locality moves are granted now in a tier of a pool, else why not. */
    public BalanceState locality(final int pool, final int tier, final long nowMs) {
        final BalanceState forSpread = spreadRepair(nowMs);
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

    /** A rack joins node by node: what went to the first would have to move again. */
    private boolean isTopologyStable(final long nowMs) {
        return cluster.isTopologyStable(nowMs, config);
    }

    /** Rebuilds change the loads that a plan relies on. */
    boolean waitsForRecovery(final int pool, final long nowMs) {
        return cluster.level() >= RulesLevel.V0_4
                && config.value(Setting.BALANCE_WAITS_FOR_RECOVERY) != 0
                && reports.isRebuilding(pool, nowMs);
    }

    /** For how long a run has been allowed to move; 0: there is none. */
    public long runningMs(final int pool, final int tier) {
        return sinceMs(pool, tier, Run.SINCE);
    }

    /** For how much of that nothing has moved. */
    public long idleMs(final int pool, final int tier) {
        return sinceMs(pool, tier, Run.MOVED_AT);
    }

    private long sinceMs(final int pool, final int tier, final Run what) {
        return pools.run(pool, tier, Run.IS_RUNNING) == 0
                ? 0
                : steering.get(Field.OPEN_MS) - pools.run(pool, tier, what);
    }

    /** Long enough for failed moves to be forgotten and tried again. */
    private long patienceMs() {
        return Math.max(IDLE_PERIODS * config.value(Setting.BALANCE_PERIOD_MS), 2 * confirmationMs());
    }

    /** How late a run may end whatever its speed: what a plan leaves undone waits for the next, and a move whose grant was lost until it is forgotten. */
    public long tailMs() {
        return 2 * confirmationMs() + config.value(Setting.BALANCE_PERIOD_MS);
    }

    /** So long a move may take until its end is reported, at least. */
    long confirmationMs() {
        return Math.max(
                2 * config.value(Setting.BALANCE_PERIOD_MS),
                config.value(Setting.EM_SESSION_TIMEOUT_MS) + config.value(Setting.COPY_DEADLINE_MS));
    }

    /** Whether the operators allow balance now. */
    boolean isOpen(final long nowMs) {
        return !steering.is(Field.IS_PAUSED) && isInWindow(nowMs);
    }

    /** A window that goes past midnight belongs to the day on which it opens. */
    public boolean isInWindow(final long nowMs) {
        final long startMinute = steering.get(Field.START_MINUTE);
        final long length = Math.floorMod(steering.get(Field.END_MINUTE) - startMinute - 1, MINUTES_PER_DAY) + 1L;
        final long minute = Math.floorDiv(nowMs, MS_PER_MINUTE) + steering.get(Field.OFFSET_MINUTES) - startMinute;
        final int day = Math.floorMod(Math.floorDiv(minute, MINUTES_PER_DAY) + THURSDAY, DAYS_PER_WEEK);
        final long days = steering.get(Field.DAYS);
        return Math.floorMod(minute, MINUTES_PER_DAY) < length && (days == 0 || (days & 1L << day) != 0);
    }

    /** Of all that is reported, the share of the extent managers that will move it. The others hold nobody up. */
    double moversShare(final long nowMs) {
        long all = 0;
        long moving = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                all += ems.reportedBytes(em);
                moving += ems.mover(em, Mover.TAKES_MOVES) != 0 && silence.silentMs(em, nowMs) == 0
                        ? ems.reportedBytes(em)
                        : 0;
            }
        }
        return all == 0 ? 0 : (double) moving / all;
    }
}
