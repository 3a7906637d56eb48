package io.stowage.client.blocking;

/**
 * The cluster's licence limits and current usage. A limit of 0 means unlimited.
 *
 * @param maxNodes the maximum number of nodes.
 * @param nodes the number of registered nodes.
 * @param maxChunks the maximum number of chunks.
 * @param chunks the number of registered chunks.
 * @param maxRawBytes the maximum raw capacity.
 * @param usedRawBytes the registered raw capacity.
 * @param expiryMs the expiry time, in milliseconds of the log's clock; 0 for never.
 */
public record Licence(
        long maxNodes, long nodes, long maxChunks, long chunks, long maxRawBytes, long usedRawBytes, long expiryMs) {
    /** No limits and no expiry, as before a licence is set. */
    public static final Licence UNLIMITED = new Licence(0, 0, 0, 0, 0, 0, 0);

    /**
     * Returns whether the licence has expired, by the same rule as the server.
     *
     * @param timeMs the time of the log's clock; see {@link ClusterStatus#timeMs()}.
     * @return true if new data and new registrations are refused.
     */
    public boolean isExpiredAt(final long timeMs) {
        return expiryMs != 0 && timeMs > expiryMs;
    }
}
