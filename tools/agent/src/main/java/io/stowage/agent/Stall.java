package io.stowage.agent;

import java.util.concurrent.TimeUnit;

/**
 * Measures for how long a call has made no progress. Other requests that its device completes count as progress, so that a
 * busy disk is not mistaken for a hung one. Not thread-safe.
 */
final class Stall {
    /** The deadline for a call while its device completes other requests. */
    private static final long BUSY_DEADLINE_NS = TimeUnit.MINUTES.toNanos(2);

    private long progressNs;
    private long durationNs;

    Stall(final long nowNs) {
        progressNs = nowNs;
    }

    /**
     * Records that the device has completed a request. That no longer counts once the call is overdue, because even the device
     * of a frozen file system completes one now and then.
     */
    void onProgress(final long nowNs) {
        if (durationNs < DiskWatchdog.DEADLINE_NS) {
            progressNs = nowNs;
        }
    }

    /** Updates and returns the duration of the stall. {@code ageNs} is the age of the pending call, or 0 if there is none. */
    long measureNs(final long ageNs, final long nowNs) {
        durationNs = ageNs >= BUSY_DEADLINE_NS ? ageNs : Math.min(ageNs, nowNs - progressNs);
        return durationNs;
    }
}
