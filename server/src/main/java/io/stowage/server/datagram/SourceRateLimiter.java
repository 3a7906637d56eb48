package io.stowage.server.datagram;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Limits the rate of unauthenticated datagrams from each source address. Addresses are hashed into a fixed number of
 * counters with a secret multiplier. Not thread-safe.
 */
final class SourceRateLimiter {
    /**
     * The limit on unauthenticated datagrams from one address. It is high enough for all chunks of a large site to
     * reconnect at once through that address.
     */
    static final int MAX_PER_SECOND = 20_000;

    private static final int COUNTS = 1 << 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final int[] counts = new int[COUNTS];
    private final int factor;
    private long endNs;
    private boolean isBegun;

    /** Creates a limiter whose hash uses the given unpredictable number. */
    SourceRateLimiter(final int secret) {
        factor = secret | 1;
    }

    /** Counts a datagram, and returns false if its source has exceeded the limit in the current second. */
    boolean allow(final InetAddress from, final long nowNs) {
        if (!isBegun || nowNs - endNs >= 0) {
            isBegun = true;
            endNs = nowNs + SECOND_NS;
            Arrays.fill(counts, 0);
        }
        final int count = (from.hashCode() * factor) >>> (Integer.SIZE - Integer.numberOfTrailingZeros(COUNTS));
        return ++counts[count] <= MAX_PER_SECOND;
    }
}
