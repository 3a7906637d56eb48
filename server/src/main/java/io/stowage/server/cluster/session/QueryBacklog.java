package io.stowage.server.cluster.session;

import java.util.concurrent.TimeUnit;

/**
 * Bounds the delay that pipelined queries cause in the replicated log, where all other entries wait behind them. It
 * adds up their execution times on the log's clock. A session that waits for each reply is never refused, and neither
 * commands nor a slow disk count. Only the leader executes queries, so no state depends on this.
 */
public final class QueryBacklog {
    private static final long MAX_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A longer query was probably interrupted by a pause of the process. */
    private static final long MAX_COST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private long loggedNs;
    private long endNs;

    /** Returns whether to execute a query that was logged at the given time. */
    public boolean admits(final ClusterSession session, final long timestampMs) {
        final long timeNs = TimeUnit.MILLISECONDS.toNanos(timestampMs);
        // The clock of a new term may be behind.
        endNs = timeNs < loggedNs ? timeNs : Math.max(endNs, timeNs);
        loggedNs = timeNs;
        return Math.min(session.queryEndNs, endNs) - timeNs <= MAX_DELAY_NS;
    }

    public void onExecuted(final ClusterSession session, final long durationNs) {
        endNs += Math.min(durationNs, MAX_COST_NS);
        session.queryEndNs = endNs;
    }
}
