package io.stowage.client;

import java.util.concurrent.TimeUnit;

/**
 * When to find out whether a silent server has been restarted. Silence alone ends no session, and a client that waits for no answer asks nothing.
 */
final class RestartProbe {
    /** Longer than answers take, and less often than Aeron's own heartbeats go. */
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** For as long as Aeron takes to notice by itself: some frames never get an answer. */
    static final int MAX_PROBES = 50;

    private int left;
    private boolean isTimed;
    private long dueNs;

    /** The client has something to say, and expects an answer. */
    void onRequest() {
        left = MAX_PROBES;
    }

    /** The server of the session has spoken. */
    void onHeard() {
        left = 0;
        isTimed = false;
    }

    /** Whether to probe now; counts it if so. */
    boolean takeTurn(final long nowNs) {
        if (left == 0 || (isTimed && nowNs - dueNs < 0)) {
            return false;
        }
        dueNs = nowNs + INTERVAL_NS;
        if (!isTimed) {
            isTimed = true;
            return false;
        }
        isTimed = --left > 0;
        return true;
    }
}
