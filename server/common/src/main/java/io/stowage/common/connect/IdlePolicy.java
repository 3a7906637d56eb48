package io.stowage.common.connect;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Provides the idle strategies for a connection's threads. They sleep for a short fixed time while a user may be
 * waiting, and back off exponentially after {@link #slowDown}.
 */
final class IdlePolicy {
    private static final long LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private volatile boolean isBackingOff;

    void slowDown() {
        isBackingOff = true;
    }

    /** Returns an idle strategy for a media driver thread. */
    IdleStrategy ofDriver() {
        return strategy(1, 1);
    }

    /**
     * Returns an idle strategy for the Aeron client. It needs longer sleeps, because the client counts each timeout
     * check as work, which would keep resetting a short backoff.
     */
    IdleStrategy ofClient() {
        return strategy(16, 64);
    }

    private IdleStrategy strategy(final long shortestMs, final long initialBackoffMs) {
        final long shortestNs = TimeUnit.MILLISECONDS.toNanos(shortestMs);
        final long initialBackoffNs = TimeUnit.MILLISECONDS.toNanos(initialBackoffMs);
        return new IdleStrategy() {
            private long pauseNs = shortestNs;

            @Override
            public void idle(final int workCount) {
                if (workCount > 0) {
                    reset();
                } else {
                    idle();
                }
            }

            @Override
            public void idle() {
                pauseNs = isBackingOff ? Math.min(2 * pauseNs, LONGEST_NS) : shortestNs;
                LockSupport.parkNanos(pauseNs);
            }

            @Override
            public void reset() {
                pauseNs = initialBackoffNs;
            }
        };
    }
}
