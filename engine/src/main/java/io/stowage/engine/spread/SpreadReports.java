package io.stowage.engine.spread;

import io.stowage.codecs.SpreadReportState;
import io.stowage.engine.slots.ExtentManagerLiveness;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Safety;
import io.stowage.engine.state.ExtentWidthTable;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpreadTable;
import io.stowage.engine.state.SpreadTable.Count;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Decides which spread reports (counts of the failures that extents survive) are current, and derives from them whether
 * balance must wait.
 */
public final class SpreadReports {
    private static final long MAX_AGE_MS = 180_000;

    private final ExtentManagerTable ems;
    private final PoolTable pools;
    private final SpreadTable spread;
    private final ExtentWidthTable widths;
    private final SafetyVersion safety;
    private final ExtentManagerLiveness liveness;

    public SpreadReports(final Tables tables) {
        ems = tables.ems;
        pools = tables.pools;
        spread = tables.spread;
        widths = tables.extentWidths;
        safety = tables.safety;
        liveness = new ExtentManagerLiveness(tables);
    }

    public SpreadReportState state(final int em, final long nowMs) {
        if (isCurrent(em, nowMs)) {
            return SpreadReportState.CURRENT;
        } else if (!ems.hasData(em)) {
            return SpreadReportState.NO_DATA;
        } else if (!ems.is(em, Safety.REPORTS_SPREAD)) {
            return SpreadReportState.NOT_SUPPORTED;
        }
        return isUnresponsive(em, nowMs) ? SpreadReportState.UNRESPONSIVE : SpreadReportState.OUTDATED;
    }

    public boolean isCurrent(final int em, final long nowMs) {
        return isCurrentSince(em, safety.reportsValidFrom(), nowMs);
    }

    /**
     * Returns whether the extent manager is responsive, and its report of how many failures its extents survive is both
     * younger than {@code MAX_AGE_MS} and based on a {@link SafetyVersion} of at least {@code version}.
     */
    public boolean isCurrentSince(final int em, final long version, final long nowMs) {
        final long ageMs = ageMs(em, nowMs);
        return ems.safety(em, Safety.REPORT_VERSION) >= version
                && ageMs >= 0
                && ageMs < MAX_AGE_MS
                && !isUnresponsive(em, nowMs);
    }

    /** {@return the age of the spread report, or -1 if there is none or the clock was set back to before it} */
    public long ageMs(final int em, final long nowMs) {
        return ems.is(em, Safety.REPORT_VERSION) ? Math.max(-1, nowMs - ems.safety(em, Safety.REPORT_AT)) : -1;
    }

    public boolean isUnresponsive(final int em, final long nowMs) {
        return liveness.unresponsiveMs(em, nowMs) > 0;
    }

    /**
     * Returns whether any current report has extents in the pool's tier waiting to be spread over more failure domains.
     */
    public boolean hasWaitingMoves(final int pool, final int tier, final long nowMs) {
        return isCounted(pool, tier, Count.MOVES_WAITING, nowMs);
    }

    /**
     * Returns whether any current report has extents in the pool's tier waiting for a replica on the node where their
     * volume is attached.
     */
    public boolean hasWaitingLocality(final int pool, final int tier, final long nowMs) {
        return isCounted(pool, tier, Count.LOCALITY_WAITING, nowMs);
    }

    /**
     * Returns the number of extents in a pool's tier according to the spread reports. Returns 0 if any extent manager
     * with data, in any pool, is unresponsive or has not reported within {@code MAX_AGE_MS}. A report from before the
     * latest chunk changes still counts.
     */
    public long extents(final int pool, final int tier, final long nowMs) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em) && ems.hasData(em) && !isCurrentSince(em, 1, nowMs)) {
                return 0;
            }
        }
        long extents = 0;
        for (int row = 0; row < spread.highWater(); row++) {
            if (spread.poolId(row) == pools.id(pool) && spread.tier(row) == tier && ems.hasData(spread.em(row))) {
                for (int losses = 0; losses < SpreadTable.LOSSES; losses++) {
                    extents += spread.survival(row, SpreadTable.Level.CHUNK, losses);
                }
            }
        }
        return extents;
    }

    /**
     * Returns whether the pool has rebuilds that can make progress, according to current spread reports. A responsive
     * extent manager without such a report counts if its heartbeat says that it is rebuilding and it may have data in
     * the pool.
     */
    public boolean isRebuilding(final int pool, final long nowMs) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)
                    && ems.is(em, Safety.IS_REBUILDING)
                    && !isCurrent(em, nowMs)
                    && !isUnresponsive(em, nowMs)
                    && (hasExtents(em, pool) || !hasExtentsInAnyPool(em))) {
                return true;
            }
        }
        return isCounted(pool, SpaceClass.CAPACITY, Count.REBUILDS, nowMs)
                || isCounted(pool, SpaceClass.PERFORMANCE, Count.REBUILDS, nowMs);
    }

    /**
     * Returns whether the pool is known to have no rebuild that can make progress. Unlike the negation of
     * {@link #isRebuilding}, this needs a current report from every extent manager that may have data in the pool.
     */
    public boolean areRebuildsIdle(final int pool, final long nowMs) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)
                    && ems.hasData(em)
                    && !isCurrent(em, nowMs)
                    && (hasExtents(em, pool) || !hasExtentsInAnyPool(em))) {
                return false;
            }
        }
        return !isRebuilding(pool, nowMs);
    }

    /** Returns whether the extent manager's last report counted unreadable extents. */
    public boolean hasUnreadable(final int em) {
        for (int row = 0; row < spread.highWater(); row++) {
            if (spread.get(row, Count.UNREADABLE) > 0 && spread.em(row) == em) {
                return true;
            }
        }
        return false;
    }

    private boolean hasExtentsInAnyPool(final int em) {
        for (int pool = 0; pool < pools.highWater(); pool++) {
            if (hasExtents(em, pool)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasExtents(final int em, final int pool) {
        return widths.find(em, pool, SpaceClass.CAPACITY) != RowTable.NONE
                || widths.find(em, pool, SpaceClass.PERFORMANCE) != RowTable.NONE;
    }

    private boolean isCounted(final int pool, final int tier, final Count count, final long nowMs) {
        for (int row = 0; row < spread.highWater(); row++) {
            if (spread.get(row, count) > 0 && isCurrentRow(row, pool, tier, nowMs)) {
                return true;
            }
        }
        return false;
    }

    boolean isCurrentRow(final int row, final int pool, final int tier, final long nowMs) {
        return spread.poolId(row) == pools.id(pool) && spread.tier(row) == tier && isCurrent(spread.em(row), nowMs);
    }
}
