package io.stowage.server.ingress;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits reservations to half the rate of a follower that catches up, but not below a third of their earlier rate.
 * They are admitted in bursts, because Aeron ends a catch-up only when the follower has the leader's very last byte.
 *
 * <p>It counts requests, because one in a batch takes a fraction of the bytes. One thread refills it, and any may admit.
 */
public final class CatchUpThrottle {
    public static final long NONE = -1;

    static final long SLICE_MS = 100;
    static final long MIN_PER_SLICE = 500;

    /** The longest throttling. It is earned back at a tenth of the rate, so a member that keeps failing gains little. */
    static final long DEADLINE_MS = 60_000;

    private static final int AVERAGED_SLICES = 32;
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final AtomicLong admitted = new AtomicLong();
    private volatile long sliceMs;
    private volatile long allowed = UNLIMITED;
    private long followerPosition = NONE;
    private long leaderPosition;
    private double averageCount;
    private double averageBytes;
    private long spentMs;

    /** Starts to measure the log at this position, when the member becomes the leader. */
    public void onLeading(final long logPosition) {
        leaderPosition = logPosition;
        followerPosition = NONE;
        allowed = UNLIMITED;
    }

    public boolean isDue(final long nowMs) {
        return Math.abs(nowMs - sliceMs) >= SLICE_MS;
    }

    /**
     * Begins a time slice.
     *
     * @param logPosition the end of the leader's log.
     * @param position the log position of a follower that catches up, or {@link #NONE}.
     */
    public void refill(final long nowMs, final long logPosition, final long position) {
        final long passedMs = Math.clamp(nowMs - sliceMs, SLICE_MS, 10 * SLICE_MS);
        final double slices = (double) passedMs / SLICE_MS;
        final long count = admitted.getAndSet(0);
        if (allowed == UNLIMITED) {
            averageCount += (count / slices - averageCount) / AVERAGED_SLICES;
            averageBytes += ((logPosition - leaderPosition) / slices - averageBytes) / AVERAGED_SLICES;
            spentMs = Math.max(0, spentMs - passedMs / 10);
        } else {
            spentMs += passedMs;
        }
        if (position == NONE || followerPosition == NONE || spentMs >= DEADLINE_MS) {
            allowed = UNLIMITED;
        } else {
            // A follower reports only bytes, so its requests are estimated from the recent log.
            final double followerCount = (position - followerPosition) * averageCount / Math.max(1, averageBytes);
            final double floor = Math.max(MIN_PER_SLICE, averageCount / 3) * slices;
            allowed = Math.round(Math.max(floor, followerCount / 2));
        }
        followerPosition = position;
        leaderPosition = logPosition;
        sliceMs = nowMs;
    }

    /**
     * Each session gets one reservation in each slice, so that none starves or times out.
     *
     * @param lastSlice what {@link #onAdmitted} last returned for the session, or 0.
     */
    public boolean admits(final long lastSlice) {
        return admitted.get() < allowed || lastSlice != sliceMs;
    }

    /** Counts a reservation, and returns its time slice. */
    public long onAdmitted() {
        admitted.incrementAndGet();
        return sliceMs;
    }
}
