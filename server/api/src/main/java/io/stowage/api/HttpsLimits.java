package io.stowage.api;

import java.time.Duration;

/**
 * The resource limits and timeouts of the HTTPS API. They apply to each role separately, so that one role cannot starve
 * another.
 *
 * @param bodyBytes the maximum size of a request body.
 * @param requests the maximum number of requests in progress, from the end of the headers until the response is
 *     written.
 * @param bufferedBytes the maximum total size of those requests' bodies and responses.
 * @param listingBytes the maximum size of all pages of one listing, as binary frames.
 * @param sessions the maximum number of cached sessions.
 * @param idle the idle time after which a session or worker thread ends.
 * @param keys the maximum number of responses cached by idempotency key.
 * @param keptBytes the maximum total size of those responses.
 * @param keptFor how long each response is cached.
 * @param clientTimeout the timeout for a client to send its headers, to send its body, and to read the response.
 * @param timeout the timeout for opening a session, for waiting until it is free, and for the engine's reply.
 */
record HttpsLimits(
        int bodyBytes,
        int requests,
        int bufferedBytes,
        int listingBytes,
        int sessions,
        Duration idle,
        int keys,
        int keptBytes,
        Duration keptFor,
        Duration clientTimeout,
        Duration timeout) {
    private static final int MIB = 1 << 20;

    /**
     * The default limits. The body limit fits the largest space usage report that a client can send, of 16,384 entries.
     */
    static final HttpsLimits DEFAULT = new HttpsLimits(
            4 * MIB,
            32,
            8 * MIB,
            MIB,
            16,
            Duration.ofSeconds(10),
            16_384,
            8 * MIB,
            Duration.ofMinutes(10),
            Duration.ofSeconds(30),
            Duration.ofSeconds(10));
}
