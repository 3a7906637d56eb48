package io.stowage.common.connect;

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

    /** For a thread of the media driver. */
    IdleStrategy ofDriver() {
        return strategy(1, 1);
    }

    /** For Aeron's client, which takes each look at its time-outs for work: short pauses would never grow. */
    IdleStrategy ofClient() {
        return strategy(16, 64);
    }

    private IdleStrategy strategy(final long shortestMs, final long atLeisureMs) {
        final long shortestNs = TimeUnit.MILLISECONDS.toNanos(shortestMs);
        final long atLeisureNs = TimeUnit.MILLISECONDS.toNanos(atLeisureMs);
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
                pauseNs = atLeisureNs;
            }
        };
    }
}
