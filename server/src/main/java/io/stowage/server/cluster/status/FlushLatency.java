package io.stowage.server.cluster.status;

import java.util.concurrent.TimeUnit;

/**
 * Decides from the durations of test flushes whether a disk is slow. Slow flushes fill a leaky bucket of six seconds,
 * and fast ones drain it; the disk is slow from when the bucket is full until it is empty. So a single short stall does
 * not count, but stalls that take most of the time do. Thread-safe.
 */
public final class FlushLatency {
    /** A flush that takes this long is slow. */
    public static final long SLOW_MICROS = 250_000;

    private static final long SLOW_NS = TimeUnit.MICROSECONDS.toNanos(SLOW_MICROS);
    private static final long BUCKET_NS = TimeUnit.SECONDS.toNanos(6);

    private final long pauseNs;
    private boolean isPending;
    private long begunNs;
    private long lastNs;
    private long levelNs;
    private boolean isSlow;

    /** Creates a detector for test flushes with the given pause between them. */
    FlushLatency(final long pauseNs) {
        this.pauseNs = pauseNs;
    }

    /** Starts to time a flush. The retry of a failed flush keeps the original start time. */
    synchronized void begin(final long nowNs) {
        if (!isPending) {
            isPending = true;
            begunNs = nowNs;
        }
    }

    synchronized void complete(final long nowNs) {
        isPending = false;
        lastNs = nowNs - begunNs;
        levelNs = Math.clamp(levelNs + (lastNs >= SLOW_NS ? lastNs + pauseNs : -pauseNs), 0, BUCKET_NS);
        isSlow = levelNs == BUCKET_NS || (isSlow && levelNs > 0);
    }

    synchronized long micros(final long nowNs) {
        return TimeUnit.NANOSECONDS.toMicros(Math.max(lastNs, pendingNs(nowNs)));
    }

    synchronized boolean isSlow(final long nowNs) {
        final long pendingNs = pendingNs(nowNs);
        return isSlow || (pendingNs >= SLOW_NS && levelNs + pendingNs >= BUCKET_NS);
    }

    private long pendingNs(final long nowNs) {
        return isPending ? nowNs - begunNs : 0;
    }
}
