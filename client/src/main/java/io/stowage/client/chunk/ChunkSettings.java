package io.stowage.client.chunk;

import io.stowage.client.ChunkClient;
import java.util.concurrent.TimeUnit;

/**
 * The intervals and timeouts of a {@link ChunkClient}, in nanoseconds.
 *
 * @param keepAliveIntervalNs the time between keepalives, well below the cluster's {@code CHUNK_SESSION_TIMEOUT_MS}.
 * @param requestTimeoutNs the time after which an unanswered keepalive or registration is sent again.
 * @param retryDelayNs the delay before a refused registration is retried.
 */
public record ChunkSettings(long keepAliveIntervalNs, long requestTimeoutNs, long retryDelayNs) {
    /** The defaults: a keepalive every 2 s, a request timeout of 5 s, and a retry delay of 1 s. */
    public static final ChunkSettings DEFAULTS =
            new ChunkSettings(TimeUnit.SECONDS.toNanos(2), TimeUnit.SECONDS.toNanos(5), TimeUnit.SECONDS.toNanos(1));

    /** Creates settings; all values must be positive. */
    public ChunkSettings {
        if (keepAliveIntervalNs <= 0 || requestTimeoutNs <= 0 || retryDelayNs <= 0) {
            throw new IllegalArgumentException("a chunk's intervals and timeouts must be positive, found "
                    + keepAliveIntervalNs + ", " + requestTimeoutNs + " and " + retryDelayNs + " ns");
        }
    }

    /**
     * Returns a copy with a different keepalive interval.
     *
     * @param intervalNs the interval in nanoseconds.
     * @return the new settings.
     */
    public ChunkSettings withKeepAliveIntervalNs(final long intervalNs) {
        return new ChunkSettings(intervalNs, requestTimeoutNs, retryDelayNs);
    }
}
