package io.stowage.api;

import java.time.Duration;

/**
 * What callers may use up. Each role has all of it for itself, so that none can shut out another.
 *
 * @param bodyBytes     of one request.
 * @param requests      under way: from the end of their headers until their answers are written.
 * @param bufferedBytes of the bodies and answers of those requests together.
 * @param listingBytes  of the pages of one listing, as frames.
 * @param sessions      that are kept open.
 * @param idle          after which a session ends, and a thread.
 * @param keys          answers that are kept for repeats.
 * @param keptBytes     of those answers together.
 * @param keptFor       how long each is kept.
 * @param patience      with a caller: for its headers, for its body, and until it has read its answer.
 * @param timeout       for the host: to open a session, to have one free, and to answer a frame.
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
        Duration patience,
        Duration timeout) {
    private static final int MIB = 1 << 20;

    /** A body holds the longest report, 16,384 rows. */
    static final HttpsLimits USUAL = new HttpsLimits(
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
