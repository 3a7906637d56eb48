package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;

/**
 * Answers whether a chunk holds segments that an extent table does not account for. There are two kinds of evidence: the
 * extent manager has found them on the disk, or they have vanished from its reports in a restart.
 */
public final class UnexplainedSegments {
    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final UnexplainedTable marks;
    private final ShortfallTable shortfalls;

    public UnexplainedSegments(final Tables tables) {
        cluster = tables.cluster;
        ems = tables.ems;
        marks = tables.unexplained;
        shortfalls = tables.shortfalls;
    }

    /** Returns whether a search can be skipped, because no chunk holds any. */
    public boolean isEmpty() {
        return marks.highWater() == 0 && shortfalls.count() == 0;
    }

    public boolean areOn(final int chunk, final int em) {
        return marks.isMarked(chunk, em) || shortfalls.shortfall(em, chunk) > 0;
    }

    /** Returns the row of an extent manager with unexplained segments on the chunk, or {@link RowTable#NONE}. */
    public int firstEm(final int chunk) {
        if (shortfalls.count() == 0) {
            return marks.firstEm(chunk);
        }
        for (int em = 0; em < ems.highWater(); em++) {
            if (areOn(chunk, em)) {
                return em;
            }
        }
        return RowTable.NONE;
    }

    /** Returns whether a restarted extent manager's next report may reveal some, or account for them again. */
    public boolean dependOnNextReport(final int em) {
        return cluster.level() >= FeatureLevel.V0_7
                && ems.awaitsFirstReport(em)
                && (ems.spaceRows(em) > 0 || shortfalls.missingSegments(em) > 0);
    }
}
