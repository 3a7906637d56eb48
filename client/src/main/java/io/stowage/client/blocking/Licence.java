package io.stowage.client.blocking;

/**
 * The licence and what is used of it; a limit of 0 is none.
 *
 * @param maxNodes     nodes.
 * @param nodes        registered.
 * @param maxChunks    chunks.
 * @param chunks       registered.
 * @param maxRawBytes  raw capacity.
 * @param usedRawBytes raw capacity registered.
 * @param expiryMs     milliseconds of the log's clock; 0: never.
 */
public record Licence(
        long maxNodes, long nodes, long maxChunks, long chunks, long maxRawBytes, long usedRawBytes, long expiryMs) {
    /** No limits and no expiry, as before a licence is set. */
    public static final Licence UNLIMITED = new Licence(0, 0, 0, 0, 0, 0, 0);

    /**
     * Tests the expiry as the server does.
     *
     * @param timeMs the time of the log's clock; see {@link ClusterStatus#timeMs()}.
     * @return true if new data and new registrations are refused.
     */
    public boolean isExpiredAt(final long timeMs) {
        return expiryMs != 0 && timeMs > expiryMs;
    }
}
