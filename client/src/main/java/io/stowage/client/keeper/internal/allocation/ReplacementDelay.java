package io.stowage.client.keeper.internal.allocation;

import java.util.concurrent.TimeUnit;

/**
 * Delays the replacement of prefetched placements that the server would no longer grant. While the server still counts
 * their space, it places the replacements elsewhere, and rejects those in turn once that space is free. The next space
 * report frees thick space. Thin space is freed by a later measurement, which the keeper cannot observe, so repeated
 * rejections back off exponentially.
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

    /**
     * Starts the delay before prefetched placements that the server rejected are replaced. Its backoff is zero at
     * first, and grows if rejections soon follow a replacement. A running delay is not extended, so that a changing
     * cluster cannot prevent replacements.
     */
    void onRejected(final long nowNs) {
        if (!isWaiting) {
            final boolean isRepeated = hasReplaced && nowNs - sinceNs < REPEAT_NS;
            backoffNs = isRepeated ? Math.clamp(2 * backoffNs, MIN_BACKOFF_NS, MAX_BACKOFF_NS) : 0;
            isWaiting = true;
            sinceNs = nowNs;
        }
    }

    /**
     * Ends the delay before rejected prefetched placements are replaced, if its backoff has passed and
     * {@code areDropsReported}. Returns true only if this call ended it.
     *
     * @param areDropsReported whether a space report has released the space of all discarded placements.
     */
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
