package io.stowage.server.driver;

/**
 * Tracks how far a catch-up replay has got, to tell lost data from data that it has yet to send.
 *
 * <p>A follower adds the live log as a second source while it is up to a quarter of a term behind. Aeron takes that distance for loss, and
 * requests it from both sources every few milliseconds. Retransmissions bypass flow control, so duplicates would fill a slow follower's
 * sockets until the catch-up times out.
 */
final class CatchUpProgress {
    static final int MAX_GAP_BYTES = 128 << 10;

    private boolean hasStarted;
    private int termId;
    private int termOffset;

    /** Records the end of a datagram from the replay, or the position in its heartbeat. */
    void onReceived(final int endTermId, final int endOffset) {
        if (!hasStarted || endTermId - termId > 0 || (endTermId == termId && endOffset > termOffset)) {
            hasStarted = true;
            termId = endTermId;
            termOffset = endOffset;
        }
    }

    /** Returns how many bytes at the start of a gap the replay has already sent. */
    int lostBytes(final int gapTermId, final int gapOffset, final int gapLength) {
        if (!hasStarted || gapTermId - termId > 0) {
            return 0;
        }
        return gapTermId == termId ? Math.clamp((long) termOffset - gapOffset, 0, gapLength) : gapLength;
    }

    /**
     * Returns whether live data should be left to the replay, because Aeron would scan the whole gap before it in each
     * duty cycle.
     */
    boolean isFarAhead(final int liveTermId, final int liveOffset) {
        return hasStarted && (liveTermId == termId ? liveOffset - termOffset > MAX_GAP_BYTES : liveTermId - termId > 0);
    }
}
