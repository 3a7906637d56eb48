package io.stowage.engine.space;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.ShortfallTable;
import io.stowage.engine.state.Tables;

/**
 * Detects an extent manager that has restarted on an empty or old table, from its totals alone. A restart deletes nothing,
 * so the segments that its first report lacks are probably still on the disks. They are added to the chunks' shortfall,
 * and those that a later first report has again are subtracted.
 */
public final class FirstReportCheck {
    /**
     * An incarnation from this value on is taken to come from a clock. A lower one is a counter, which is usually stored in
     * the table, so that a process on a wrong table can repeat it.
     */
    private static final long MIN_CLOCK_INCARNATION = 1_000_000_000;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ExtentManagerTable ems;
    private final ShortfallTable shortfalls;
    private final ReportComparison comparison;

    public FirstReportCheck(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        ems = tables.ems;
        shortfalls = tables.shortfalls;
        comparison = new ReportComparison(tables);
    }

    /** Starts the checks when the feature level rises. The running processes have not restarted. */
    public void begin() {
        for (int em = 0; em < ems.highWater(); em++) {
            ems.totalsBelongTo(em, ems.incarnation(em));
        }
    }

    /**
     * Decides whether the next report is checked. Call it before the connection's incarnation is stored.
     *
     * @param reconnects whether the process says that it has connected before.
     * @param isTableProven whether it has presented the recorded table, or a successor.
     */
    public void onConnect(final int em, final long incarnation, final boolean reconnects, final boolean isTableProven) {
        // A check that is due stays due: by its second start, an accepted old table is the recorded one.
        if (cluster.level() < FeatureLevel.V0_7 || ems.awaitsFirstReport(em)) {
            return;
        }
        final boolean mayRepeatIncarnation = !reconnects && incarnation < MIN_CLOCK_INCARNATION;
        if (incarnation == ems.incarnation(em) && !mayRepeatIncarnation) {
            return;
        }
        if (isTableProven && shortfalls.missingSegments(em) == 0) {
            // Whatever the newest table lacks was deleted on purpose.
            ems.totalsBelongTo(em, incarnation);
        } else {
            ems.awaitFirstReport(em);
        }
    }

    /** Checks a complete and valid report, if it is the first of its process. Call it before the report is applied. */
    void onReport(final int em) {
        if (cluster.level() < FeatureLevel.V0_7 || !ems.awaitsFirstReport(em)) {
            return;
        }
        final boolean wasComplete = shortfalls.missingSegments(em) == 0;
        if (wasComplete) {
            // Negative values remain if the chunks with missing segments were removed. They would hide a new loss.
            shortfalls.clearExtentManager(em);
        }
        comparison.compare(em);
        final long regained = updateShortfalls(em);
        final long missing = shortfalls.missingSegments(em);
        if (missing == 0 || (wasComplete ? isOrdinaryCrash(missing) : isTableBack(missing, regained))) {
            shortfalls.clearExtentManager(em);
        }
        ems.totalsBelongTo(em, ems.incarnation(em));
    }

    /** Returns how many of the missing segments the report has again. */
    private long updateShortfalls(final int em) {
        long regained = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            final int before = shortfalls.shortfall(em, chunk);
            // A restored server has forgotten the grants since its backup, and would take them for the missing
            // segments.
            final long gained = ems.isOutdated(em) ? 0 : comparison.gained(chunk);
            regained += Math.clamp(before, 0, gained);
            shortfalls.shortfall(em, chunk, before + comparison.lost(chunk) - gained);
        }
        return regained;
    }

    /**
     * A process can crash after it has deleted or moved segments, and before it has reported that. A table that has kept
     * nothing gets no tolerance, because that is how a failed mount looks, however small the store is.
     */
    private boolean isOrdinaryCrash(final long missing) {
        return comparison.kept() > 0 && missing - comparison.moved() <= tolerance();
    }

    /**
     * The right table may lack a few segments too. It must bring back at least as many as it lacks, or else a second start
     * on the wrong table would clear a small loss.
     */
    private boolean isTableBack(final long missing, final long regained) {
        return missing <= tolerance() && regained >= missing;
    }

    private long tolerance() {
        return config.value(Setting.RESTART_LOSS_TOLERANCE);
    }
}
