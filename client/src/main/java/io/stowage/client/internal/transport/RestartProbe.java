package io.stowage.client.internal.transport;

import java.util.concurrent.TimeUnit;

/**
 * Schedules the probes that detect whether an unresponsive server has restarted. A missing reply alone does not end a
 * session, and a client that is not waiting for a reply sends no probes.
 */
@SuppressWarnings("doclint:missing")
public final class RestartProbe {
    /** The time between probes: longer than a normal reply takes, and longer than Aeron's own heartbeat interval. */
    public static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * The maximum number of restart probes after a request; there is a limit because some frames never get a reply. The
     * probes span the time that Aeron needs to detect a restart by itself.
     */
    public static final int MAX_PROBES = 50;

    private int probesLeft;
    private boolean isScheduled;
    private long dueNs;

    /**
     * Allows up to {@link #MAX_PROBES} further probes for a server restart, because the client has sent a request and
     * expects a reply.
     */
    public void onRequest() {
        probesLeft = MAX_PROBES;
    }

    /** Stops probing, because the session's server has sent a frame. */
    public void onReceived() {
        probesLeft = 0;
        isScheduled = false;
    }

    /**
     * Returns whether the caller should probe for a server restart now and, if so, counts the probe as sent. The first
     * call after probing is enabled only starts the interval timer, and returns false.
     */
    public boolean tryStartProbe(final long nowNs) {
        if (probesLeft == 0 || (isScheduled && nowNs - dueNs < 0)) {
            return false;
        }
        dueNs = nowNs + INTERVAL_NS;
        if (!isScheduled) {
            isScheduled = true;
            return false;
        }
        isScheduled = --probesLeft > 0;
        return true;
    }
}
