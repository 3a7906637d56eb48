package io.stowage.server.ingress;

/**
 * Limits reservations to half the rate of a follower that catches up, but not below a third of their earlier rate.
 * They are admitted in bursts, because Aeron ends a catch-up only when the follower has the leader's very last byte. Not
 * thread-safe.
 */
public final class CatchUpThrottle {
    public static final long NONE = -1;

    static final long SLICE_MS = 100;
    static final long MIN_SLICE_BYTES = 100 << 10;

    /** The longest throttling. It is earned back at a tenth of the rate, so a member that keeps failing gains little. */
    static final long DEADLINE_MS = 60_000;

    private static final int AVERAGED_SLICES = 32;

    private final long[] sliceBySession = new long[QueryWindow.SESSION_SLOTS];
    private long sliceMs;
    private long followerPosition = NONE;
    private long allowedBytes = Long.MAX_VALUE;
    private long usedBytes;
    private long averageBytes;
    private long spentMs;

    public boolean isDue(final long nowMs) {
        return Math.abs(nowMs - sliceMs) >= SLICE_MS;
    }

    /** Begins a time slice. {@code position} is the log position of a follower that catches up, or {@link #NONE}. */
    public void refill(final long nowMs, final long position) {
        final long passedMs = Math.clamp(nowMs - sliceMs, SLICE_MS, 10 * SLICE_MS);
        if (allowedBytes == Long.MAX_VALUE) {
            averageBytes += (usedBytes * SLICE_MS / passedMs - averageBytes) / AVERAGED_SLICES;
            spentMs = Math.max(0, spentMs - passedMs / 10);
        } else {
            spentMs += passedMs;
        }
        final long floorBytes = Math.max(MIN_SLICE_BYTES, averageBytes / 3) * passedMs / SLICE_MS;
        allowedBytes = position == NONE || followerPosition == NONE || spentMs >= DEADLINE_MS
                ? Long.MAX_VALUE
                : Math.max(floorBytes, (position - followerPosition) / 2);
        followerPosition = position;
        sliceMs = nowMs;
        usedBytes = 0;
    }

    /** Each session gets one reservation in each slice, so that none starves or times out. */
    public boolean admits(final long session) {
        return usedBytes < allowedBytes || sliceBySession[Math.floorMod(session, sliceBySession.length)] != sliceMs;
    }

    public void onLogged(final long session, final long bytes) {
        sliceBySession[Math.floorMod(session, sliceBySession.length)] = sliceMs;
        usedBytes += bytes;
    }
}
