package io.stowage.tools.connect;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/** How the threads of a connection rest: for a fixed time while somebody may wait, and twice as long after each turn without work once nobody does. */
final class Pace {
    private static final long LONGEST_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private volatile boolean isLeisurely;

    void slowDown() {
        isLeisurely = true;
    }

    /** For one thread. */
    IdleStrategy strategy(final long shortestMs) {
        final long shortestNs = TimeUnit.MILLISECONDS.toNanos(shortestMs);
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
                pauseNs = isLeisurely ? Math.min(2 * pauseNs, LONGEST_NS) : shortestNs;
                LockSupport.parkNanos(pauseNs);
            }

            @Override
            public void reset() {
                pauseNs = shortestNs;
            }
        };
    }
}
