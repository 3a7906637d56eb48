package io.stowage.client.keeper.internal.replicas;

/**
 * The bytes that copies and scrubs may have in flight on one disk or link. The limit is halved while users' replies take
 * much longer than usual, and grows again when they do not. One block always fits, so a rebuild never stops.
 */
final class CopyWindow {
    private static final long BLOCK_BYTES = 1 << 20;

    /** Users may notice this much in any case, from other load. */
    private static final long NOISE_NS = 1_000_000;

    private static final int QUIET_INTERVALS = 10;

    private final long maxBytes;
    private long limitBytes;
    private long usedBytes;
    private long peakBytes;
    private long replies;
    private long latencySumNs;
    private int quietIntervals;

    /** The users' latency without copies; negative until it is known. */
    private long usualNs = -1;

    CopyWindow(final long maxBytes) {
        this.maxBytes = maxBytes;
        limitBytes = maxBytes;
    }

    boolean admits(final long bytes) {
        return usedBytes == 0 || usedBytes + bytes <= limitBytes;
    }

    /** Returns whether the bytes stay within twice the limit, which is never exceeded. */
    boolean tolerates(final long bytes) {
        return usedBytes == 0 || usedBytes + bytes <= 2 * limitBytes;
    }

    void add(final long bytes) {
        usedBytes += bytes;
        peakBytes = Math.max(peakBytes, usedBytes);
    }

    void onUserReply(final long latencyNs) {
        replies++;
        latencySumNs += latencyNs;
    }

    /** Ends an interval of measurement. */
    void adjust() {
        if (replies > 0) {
            quietIntervals = 0;
            adjust(latencySumNs / replies);
        } else if (quietIntervals < QUIET_INTERVALS) {
            quietIntervals++;
        } else {
            limitBytes = maxBytes;
        }
        replies = 0;
        latencySumNs = 0;
        peakBytes = usedBytes;
    }

    private void adjust(final long latencyNs) {
        if (peakBytes == 0) {
            usualNs = usualNs < 0 ? latencyNs : usualNs + (latencyNs - usualNs) / 8;
            // The first copies of a rebuild must not arrive all at once.
            limitBytes = 2 * BLOCK_BYTES;
            return;
        }
        usualNs = usualNs < 0 ? latencyNs : Math.min(usualNs, latencyNs);
        if (latencyNs <= 2 * usualNs + NOISE_NS) {
            limitBytes = Math.min(maxBytes, limitBytes + Math.max(BLOCK_BYTES / 2, limitBytes / 4));
            return;
        }
        if (peakBytes <= BLOCK_BYTES) {
            // Copies cannot yield more, so the users' own load has risen. The rebuild must not crawl for good.
            usualNs += (latencyNs - usualNs) / 32;
        }
        limitBytes = Math.max(BLOCK_BYTES, Math.min(limitBytes, peakBytes) / 2);
    }
}
