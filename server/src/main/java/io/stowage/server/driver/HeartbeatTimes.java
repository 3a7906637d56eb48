package io.stowage.server.driver;

import java.util.concurrent.TimeUnit;

/**
 * Predicts from the consensus stream when an idle consensus module next has work, because Aeron does not expose its
 * deadlines. Until then the module can skip every second check of its timers. Not thread-safe.
 */
final class HeartbeatTimes {
    /** A selector rounds its timeout down to milliseconds, and would otherwise return just before the deadline. */
    private static final long ROUNDING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private long sentNs;
    private long receivedNs;

    HeartbeatTimes(final long nowNs) {
        sentNs = nowNs;
        receivedNs = nowNs;
    }

    void onSent(final long nowNs) {
        sentNs = nowNs;
    }

    void onReceived(final long nowNs) {
        receivedNs = nowNs;
    }

    /**
     * Returns how long to sleep. It exceeds {@code checkNs}, the usual pause, only before this member's next heartbeat
     * and while its peers' arrive in time. So neither a heartbeat nor an election is delayed.
     */
    long sleepNs(final long nowNs, final long checkNs) {
        final long untilOverdueNs = receivedNs + (DriverScheduler.CHECKS_PER_HEARTBEAT + 1) * checkNs - nowNs;
        return Math.clamp(Math.min(untilDueNs(nowNs, checkNs) + ROUNDING_NS, untilOverdueNs), checkNs, 2 * checkNs);
    }

    /** Returns whether this member's next heartbeat became due in a period. */
    boolean becameDue(final long fromNs, final long toNs, final long checkNs) {
        return untilDueNs(fromNs, checkNs) > 0 && untilDueNs(toNs, checkNs) <= 0;
    }

    private long untilDueNs(final long nowNs, final long checkNs) {
        return sentNs + DriverScheduler.CHECKS_PER_HEARTBEAT * checkNs - nowNs;
    }
}
