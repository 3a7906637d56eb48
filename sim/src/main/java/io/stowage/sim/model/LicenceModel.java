package io.stowage.sim.model;

import java.util.HashMap;
import java.util.Map;

/** Reference model of the licence and of the raw capacity that counts against it. */
public final class LicenceModel {
    private final Map<Integer, Long> rawBytes = new HashMap<>();
    private long maxRawBytes;
    private long expiryMs;

    /** Creates a model without a licence, and so without limits. */
    public LicenceModel() {}

    /**
     * Sets the licence.
     *
     * @param licensedBytes the raw capacity allowed, or 0 for no limit.
     * @param expiry the expiry time in milliseconds of log time, or 0 for never.
     */
    public void licence(final long licensedBytes, final long expiry) {
        maxRawBytes = licensedBytes;
        expiryMs = expiry;
    }

    /**
     * Counts a registered chunk's raw capacity against the licence, without checking the limit. If more is already
     * counted for this chunk, that amount stays.
     *
     * @param bytes the raw capacity in the registration, or 0 if not yet known.
     */
    public void registered(final int chunk, final long bytes) {
        rawBytes.merge(chunk, bytes, Math::max);
    }

    /** Stops counting the capacity of a removed chunk. */
    public void removed(final int chunk) {
        rawBytes.remove(chunk);
    }

    /**
     * Returns whether the licence allows the raw capacity {@code bytes} that a chunk reports. True if at least that
     * much is already counted for the chunk, or if the cluster's total would stay within the limit, in which case the
     * increase is recorded. If false, none of the increase may be used.
     */
    public boolean covers(final int chunk, final long bytes) {
        final long known = rawBytes.getOrDefault(chunk, 0L);
        if (bytes <= known) {
            return true;
        }
        final long sum = rawBytes.values().stream().mapToLong(Long::longValue).sum();
        if (maxRawBytes != 0 && sum + bytes - known > maxRawBytes) {
            return false;
        }
        rawBytes.put(chunk, bytes);
        return true;
    }

    /** Returns whether the licence has expired, after which nothing new may be registered or allocated. */
    public boolean isExpired(final long timestampMs) {
        return expiryMs != 0 && timestampMs > expiryMs;
    }
}
