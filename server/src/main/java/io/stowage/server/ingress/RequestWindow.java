package io.stowage.server.ingress;

import java.util.Arrays;

/**
 * Bounds the requests that wait in the replicated log, where all other entries wait behind them. Beyond the window, a
 * session may have only one there, so one that waits for each reply is not delayed. Not thread-safe.
 */
public final class RequestWindow {
    /** The size of a window for queries, which can be expensive. */
    public static final int QUERIES = 128;

    /** Session IDs are consecutive, so few open sessions share a slot. */
    public static final int SESSION_SLOTS = 1 << 13;

    private final long[] latest;
    private final long[] bySession = new long[SESSION_SLOTS];
    private int oldest;

    public RequestWindow(final int size) {
        latest = new long[size];
    }

    public boolean admits(final long session, final long appliedPosition) {
        return Math.min(latest[oldest], bySession[Math.floorMod(session, SESSION_SLOTS)]) <= appliedPosition;
    }

    public void onLogged(final long session, final long endPosition) {
        bySession[Math.floorMod(session, SESSION_SLOTS)] = endPosition;
        latest[oldest] = endPosition;
        oldest = (oldest + 1) % latest.length;
    }

    /** Forgets all positions, which an election may have truncated. */
    public void clear() {
        Arrays.fill(latest, 0);
        Arrays.fill(bySession, 0);
    }
}
