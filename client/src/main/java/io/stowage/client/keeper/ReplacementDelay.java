package io.stowage.client.keeper;

import java.util.concurrent.TimeUnit;

/**
 * Decides when rejected placements are replaced. A replacement that is granted while the server still counts them
 * avoids their space, and is rejected in turn once that space is free. The next report frees thick space. Thin space
 * is freed by a later measurement, which the keeper cannot observe, so repeated rejections back off exponentially.
 */
final class ReplacementDelay {
    private static final long MIN_BACKOFF_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(30);

    /** A rejection counts as repeated if it follows a replacement within this time. */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(30);

    private boolean isWaiting;
    private boolean hasReplaced;
    private long sinceNs;
    private long backoffNs;

    /** Starts the delay. A running one is not extended, so that a changing cluster cannot prevent replacements. */
    void onRejected(final long nowNs) {
        if (!isWaiting) {
            final boolean isRepeated = hasReplaced && nowNs - sinceNs < REPEAT_NS;
            backoffNs = isRepeated ? Math.clamp(2 * backoffNs, MIN_BACKOFF_NS, MAX_BACKOFF_NS) : 0;
            isWaiting = true;
            sinceNs = nowNs;
        }
    }

    /** Ends the delay if the backoff has passed and all drops are reported, and returns whether it did. */
    boolean tryEnd(final boolean areDropsReported, final long nowNs) {
        if (!isWaiting || !areDropsReported || nowNs - sinceNs < backoffNs) {
            return false;
        }
        isWaiting = false;
        hasReplaced = true;
        sinceNs = nowNs;
        return true;
    }
}
