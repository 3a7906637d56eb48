package io.stowage.server.ingress;

import java.util.Arrays;

/**
 * Bounds the queries that wait in the replicated log, where all other entries wait behind them. Beyond the window, a
 * session may have only one there, so one that waits for each reply is not delayed. Not thread-safe.
 */
public final class QueryWindow {
    static final int SIZE = 128;

    /** Session IDs are consecutive, so few open sessions share a slot. */
    static final int SESSION_SLOTS = 1 << 13;

    private final long[] latest = new long[SIZE];
    private final long[] bySession = new long[SESSION_SLOTS];
    private int oldest;

    public boolean admits(final long session, final long appliedPosition) {
        return Math.min(latest[oldest], bySession[Math.floorMod(session, SESSION_SLOTS)]) <= appliedPosition;
    }

    public void onLogged(final long session, final long endPosition) {
        bySession[Math.floorMod(session, SESSION_SLOTS)] = endPosition;
        latest[oldest] = endPosition;
        oldest = (oldest + 1) % SIZE;
    }

    /** Forgets all positions, which an election may have truncated. */
    public void clear() {
        Arrays.fill(latest, 0);
        Arrays.fill(bySession, 0);
    }
}
