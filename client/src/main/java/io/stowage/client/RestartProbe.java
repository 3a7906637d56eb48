package io.stowage.client;

import java.util.concurrent.TimeUnit;

/**
 * Schedules the probes that detect whether an unresponsive server has restarted. A missing reply alone does not end a
 * session, and a client that is not waiting for a reply sends no probes.
 */
final class RestartProbe {
    /** The time between probes: longer than a normal reply takes, and longer than Aeron's own heartbeat interval. */
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * Limits the probes after a request, because some frames never get a reply. They cover the time that Aeron needs to
     * detect a restart by itself.
     */
    static final int MAX_PROBES = 50;

    private int left;
    private boolean isTimed;
    private long dueNs;

    /** Enables probing, because the client has sent a request and expects a reply. */
    void onRequest() {
        left = MAX_PROBES;
    }

    /** Stops probing, because the session's server has sent a frame. */
    void onHeard() {
        left = 0;
        isTimed = false;
    }

    /** Returns whether a probe is due now and, if so, counts it as sent. */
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
